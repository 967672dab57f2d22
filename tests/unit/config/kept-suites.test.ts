import { expect, test } from 'vitest';
import { loadConfig } from '../../../src/config/load-config.ts';
import { gradedPart } from '../../../src/report/graded-part.ts';
import { folderWith } from '../../cli/labs.ts';

const folderOf = (config) => folderWith({ 'grading.config.json': JSON.stringify({ version: 1, ...config }) });

test.each([
  [10, { '1/job-count': 1, '1/crash': 2 }],
  [11, { '1/job-count': undefined, '1/crash': 4 }],
])('a stored run of 2020 in edition %i keeps the points of its suite', (keptEdition, expected) => {
  const config = loadConfig(folderOf({ course: '2020', suite: 'course' }), { keptEdition });
  const points = Object.fromEntries(gradedPart('1', config).tests.map(({ id, points }) => [id, points]));
  expect({ '1/job-count': points['1/job-count'], '1/crash': points['1/crash'] }).toEqual(expected);
});

test.each([
  ['a config without the key', () => folderOf({}), undefined],
  ['no config', () => folderWith({}), ['raft.fast-backup']],
])('a stored run that is graded with %s', (_, folder, waive) => {
  expect(loadConfig(folder(), { savedChoice: { waive: ['raft.fast-backup'] } }).waive).toEqual(waive);
});
