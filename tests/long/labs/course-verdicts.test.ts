import { expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import type { LabBug } from '../../../src/round/selfcheck/planted-bug.ts';
import { findTest } from '../../../src/runner/config/names.ts';
import { runReference } from '../../scenario/services/run-scenario.ts';

type Patches = LabBug['patches'];

const patch = (file: string, find: string, replace: string): Patches => [{ file, find, replace }];
const sleep = (ms: number) => `await new Promise((resolve) => setTimeout(resolve, ${ms}));`;

const NEVER_DONE = patch('mapreduce/coordinator.ts', 'done: () => reduces.isCompleted', 'done: () => false');
const SLOW_WORKERS = patch('mapreduce/worker.ts', 'const assignment =', `${sleep(8_000)} const assignment =`);
const NUMBERED_FROM_1 = patch('mapreduce/files.ts', 'return `mr-out-', 'reduce++; return `mr-out-');
const SECOND_WORKER_EXITS = patch(
  'mapreduce/worker.ts',
  'const assignment =',
  'if (env.pid % 2 === 1) return; const assignment =',
);
const lateClerk = (ms: number) => [
  ...patch('shardkv/clerk.ts', 'let config:', 'let isNew = true; let config:'),
  ...patch('shardkv/clerk.ts', 'config ??=', `if (isNew) { isNew = false; ${sleep(ms)} } config ??=`),
];
const NO_SNAPSHOTS = patch(
  'kvraft/server.ts',
  'Machine(env, machine)',
  'Machine({ ...env, maxRaftState: -1 }, machine)',
);
const NO_EMPTY_PUT = patch('kvraft/clerk.ts', 'op, key, value }', "op, key, value: value || 'none' }");

/** The property that fails the course's test, and the one that fails with further checks. */
async function verdicts(year: string, name: string, patches: Patches): Promise<string[]> {
  const labTest = findTest(findCourse(year), name);
  const runs = [await runReference(labTest, patches, { checks: 'course' }), await runReference(labTest, patches)];
  const [course, all] = runs.map(({ failure }) => failure?.property ?? 'passed');
  // The report of a default run learns from these marks that the course's verdict may be another one.
  if (course !== all) expect(runs[1]?.failure?.isInEnding ?? runs[1]?.failure?.isBeyondCourse).toBe(true);
  return [course, all];
}

test.each([
  ['a move that rebalances', '2022', 'shardctrler/move', labBug('C14').patches, 'exact placement'],
  ['needless moves', '2022', 'shardctrler/minimal-transfers-after-joins', labBug('C02').patches, 'minimal transfer'],
  ['a coordinator that never exits', '2022', 'mapreduce/early-exit', NEVER_DONE, 'processes exit'],
  ['a log that is never trimmed', '2022', 'kvraft/snapshots/snapshot-rpc', NO_SNAPSHOTS, 'the log is trimmed'],
  ['a put that takes 35 s', '2022', 'shardkv/join-leave', lateClerk(35_000), 'progress'],
])('%s passes the course’s test of %s, and fails a further check of %s', async (_, year, name, patches, property) => {
  expect(await verdicts(year, name, patches)).toEqual(['passed', property]);
});

test.each([
  ['needless moves', '2024', 'shardctrler/minimal-transfers-after-joins', labBug('C02').patches, 'minimal transfer'],
  ['a coordinator that never exits', '2026', 'mapreduce/wc', NEVER_DONE, 'processes exit'],
  ['a job of more than 45 s', '2024', 'mapreduce/wc', SLOW_WORKERS, 'job completion'],
  ['an output file mr-out-10', '2026', 'mapreduce/wc', NUMBERED_FROM_1, 'clean output'],
  ['a worker that exits before the other', '2022', 'mapreduce/indexer', SECOND_WORKER_EXITS, 'exit when finished'],
  ['a put that replaces an empty value', '2022', 'kvraft/service/basic', NO_EMPTY_PUT, 'whole values'],
  ['new clerks that need 3 s', '2022', 'shardkv/static-shards', lateClerk(3_000), 'progress'],
])('%s fails the course’s test of %s: %s', async (_, year, name, patches, property) => {
  expect(await verdicts(year, name, patches)).toEqual([property, property]);
});

test.each([
  ['a job of more than 45 s', SLOW_WORKERS],
  ['an output file mr-out-10', NUMBERED_FROM_1],
])('%s is no mistake in 2022', async (_, patches) => {
  expect(await verdicts('2022', 'mapreduce/wc', patches)).toEqual(['passed', 'passed']);
});
