import { expect, test } from 'vitest';
import { buggyReference, votesTwice } from '../scenario/search/buggy.ts';
import { labs } from './in-process.ts';

const alwaysTruncates = {
  file: 'raft/append-entries.ts',
  from: 'if (firstNew === -1) return false;',
  to: 'if (firstNew === -1) {\n    removeConflicting(log, prevLogIndex + entries.length + 1);\n    return true;\n  }',
};

async function runsOf(folder, ...args) {
  const { stdout, exitCode } = await labs([...args, '--course', '2026', '--submission', folder, '--reporter', 'json']);
  const { parts, summary } = JSON.parse(stdout);
  return { runs: parts.flatMap(({ tests }) => tests), summary, exitCode };
}

test('a part that passes ends with a search, which is a further check without points', async () => {
  const { runs, summary, exitCode } = await runsOf(buggyReference(), 'test', '3A', '--seeds', '2', '--jobs', '1');
  const search = runs.filter(({ id }) => id === '3A/search');
  expect(runs.at(-1)).toMatchObject({ id: '3A/search', suite: 'extra', status: 'passed', points: 0 });
  expect(search.length).toBeGreaterThan(3);
  expect(summary.verdicts.extra.tests).toBe(
    new Set(runs.flatMap(({ id, suite }) => (suite === 'extra' ? [id] : []))).size,
  );
  expect(exitCode).toBe(0);
});

test('a part that has failed is not searched', async () => {
  const args = ['test', '3A', '--seeds', '2', '--jobs', '2', '--hints', 'off'];
  const { runs, summary } = await runsOf(buggyReference(votesTwice), ...args);
  expect(runs.filter(({ id }) => id === '3A/search')).toEqual([]);
  expect(summary).toMatchObject({ skipped: 0, failed: expect.toSatisfy((count) => count > 0) });
});

test('the search stops at its first find, whose replay line omits faults and fails alike', async () => {
  const folder = buggyReference(alwaysTruncates);
  const { runs, exitCode } = await runsOf(folder, 'test', '3B/search', '--seeds', '200', '--jobs', '2');
  const find = runs.at(-1);
  expect(runs.filter(({ failure }) => failure !== null)).toEqual([find]);
  expect(exitCode).toBe(1);
  const token = find.failure.replay.split(' ')[2];
  expect(token).toMatch(/^3B\/search@\d+v4~without\./);
  const { runs: again } = await runsOf(folder, 'replay', token);
  expect(again).toMatchObject([{ digest: find.digest, failure: { message: find.failure.message } }]);
});
