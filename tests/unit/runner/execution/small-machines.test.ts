import { expect, it } from 'vitest';
import { usualJobs } from '../../../../src/runner/execution/usual-jobs.ts';

it('the jobs fit into the cores, the memory and the limit on processes', () => {
  const large = { cores: 32, memoryBytes: Infinity, threads: Infinity };
  const rooms = [{}, { cores: 0.5 }, { memoryBytes: 768e6 }, { threads: 100 }];
  expect(rooms.map((room) => usualJobs({ ...large, ...room }))).toEqual([32, 1, 1, 1]);
});
