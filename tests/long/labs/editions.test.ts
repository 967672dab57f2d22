import { join } from 'node:path';
import { expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { parseToken, tokenOf } from '../../../src/execution/token.ts';
import { EDITION } from '../../../src/harness/variation.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { definedTest, TESTS } from '../../../src/labs/registry.ts';
import { testAt } from '../../../src/testkit/lab-test/edition.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { oldData } from '../../old-data.ts';
import { buggyReference } from '../../scenario/search/buggy.ts';
import { runReference } from '../../scenario/services/run-scenario.ts';
import { PORTS_SINCE_2025, PORTS_UNTIL_2024 } from './released-digests.ts';

const course = findCourse('2026');
const released = join(oldData('ef122b86'), 'reference', 'labs');

/** The tests that have changed since 0.3.0, with their digests for seed 1 and the reference of that release. */
const CHANGED = [
  ['raft/election/later-term', '6d6bb0948852'],
  ['raft/election/late-requests', '2277a4a60cb3'],
  ['raft/log/leader-again', 'f130261a8536'],
  ['raft/log/overtaken-append', '65df1a96836c'],
  ['raft/log/slow-service', 'fccf2391056f'],
  ['raft/log/stale-campaigner', '1fddf7a4758c'],
  ['raft/persistence/term-survives-crash', '9056bbecfa99'],
  ['raft/persistence/crash-between-effects', '52c04a716271'],
  ['raft/snapshots/snapshot-in-turn', '1b696fb8d179'],
  ['raft/snapshots/overtaken-snapshot', '53cc0b10d510'],
  ['raft/snapshots/crash-between-effects', 'c324c76ec6c9'],
  ['raft/election/swarm', '84457c31658e'],
  ['raft/log/swarm', '3a89ccf77aa5'],
  ['raft/persistence/swarm', 'f47f4b04fc85'],
  ['raft/snapshots/swarm', '8a43fa71a29e'],
  ['shardkv/old-owner', '6afbdd76736a'],
  ['shardkv/offered-to-new-leader', '4100dcb87964'],
  ['shardkv/restart-after-handover', 'dbb5dad82000'],
  ['shardkv/retry-after-restore', '04bdd0650728'],
  ['shardkv1/groups/late-steps', '8165d0489c02'],
  ['kvraft/service/swarm', '9a1e0dde8cd0'],
  ['kvraft/snapshots/swarm', '75874638eda8'],
  ['shardctrler/swarm', '88735978b9f5'],
  ['shardkv/swarm', 'b5b1ca9548a1'],
  ['kvappend/odd-texts', 'e6f02e163593'],
  ['kvsrv/swarm', '5011beb8583a'],
  ['rsm/swarm', '08cf3bbb779a'],
  ['kvraft1/snapshots/rsm-swarm', 'c3920a7b3c59'],
  ['kvraft1/service/swarm', '7784e767b482'],
  ['kvraft1/snapshots/swarm', '383184fdb6c1'],
  ['shardkv1/concurrent/swarm', 'a2536016a4ad'],
];

test.each(CHANGED)('a token of %s without an edition plays the run of 0.3.0', async (name, digest) => {
  const plannedRun = parseToken(
    course.tests.some((each) => each.name === name) ? course : findCourse('2024'),
    `${name}@1`,
  );
  const digestWith = async (variation) => (await runReference(plannedRun.test, [], variation, 1, released)).digest;
  expect((await digestWith(plannedRun.variation)).slice(0, 12)).toBe(digest);
  expect((await digestWith({})).slice(0, 12)).not.toBe(digest);
});

test('every test with a later edition has its released digest here', () => {
  const listed = [...CHANGED, ...PORTS_UNTIL_2024, ...PORTS_SINCE_2025].map(([name]) => name);
  expect(
    TESTS.filter(({ edition }) => edition > 3)
      .map(({ name }) => name)
      .sort(),
  ).toEqual(listed.sort());
});

test('a test of a lab whose nodes have changed has a new token, and its old scenario', async () => {
  const [old, today] = ['4B/stale-read@1', '4B/stale-read@1v4'].map((token) => parseToken(course, token));
  expect([old, today].map(tokenOf)).toEqual(['4B/stale-read@1', '4B/stale-read@1v4']);
  expect((await runReference(today.test, [], today.variation, 1)).digest).toBe(
    (await runReference(old.test, [], old.variation, 1)).digest,
  );
});

test('a change of shared code does not reach a test that does not name its edition', async () => {
  const { edition: _, ...unmarked } = testAt(definedTest(CHANGED[0][0]), { edition: 3 });
  expect((await runReference(unmarked, [], {}, 1, released)).digest.slice(0, 12)).toBe(CHANGED[0][1]);
});

test.each([
  ['3B/overtaken-append@7', '3B/overtaken-append@7'],
  ['3B/overtaken-append@7v4', '3B/overtaken-append@7v4'],
  ['3B/search@7v4~holds.1~without.2-3', '3B/search@7v4~holds.1~without.2-3'],
  ['3B/basic-agree@7v4', '3B/basic-agree@7'],
  ['3B/basic-agree@7v5', '3B/basic-agree@7v5'],
  ['3B/basic-agree@7v8', '3B/basic-agree@7v8'],
  ['3B/basic-agree@7v9', '3B/basic-agree@7v9'],
])('the token %s is printed as %s', (given, printed) => {
  expect(tokenOf(parseToken(course, given))).toBe(printed);
});

test('a token or a run file of a later edition is refused', async () => {
  const edition = EDITION + 1;
  const file = { version: 1, kind: 'labs-run', edition, test: '2A/swarm', seed: 1, variation: {} };
  const cwd = folderWith({ 'run.json': JSON.stringify(file) });
  for (const run of [`2A/swarm@1v${edition}`, 'run.json']) {
    const { exitCode, stderr } = await labs(['replay', run, '--course', '2022'], { cwd });
    expect(stderr).toMatch(new RegExp(`needs edition ${edition} of the tests.*update labs`, 's'));
    expect(exitCode).toBe(2);
  }
});

test('the failure of a changed test is replayed by its token, and by its shrunk run', async () => {
  const cwd = buggyReference(
    ...labBug('R19').patches.map(({ file, find, replace }) => ({ file, from: find, to: replace })),
  );
  const runOf = async (...args: string[]) =>
    JSON.parse((await labs([...args, '--course', '2026', '--reporter', 'json'], { cwd })).stdout).parts[0].tests[0];
  const failed = await runOf('test', '3B/overtaken-append', '--seeds', '1');
  expect(failed).toMatchObject({ status: 'failed', seed: 1, edition: 11 });
  const [token] = failed.failure.replay.match(/\S+@\S+/);
  expect(token).toBe('3B/overtaken-append@1v11');
  expect((await runOf('replay', token)).digest).toBe(failed.digest);
  await labs(['shrink', token, '--course', '2026', '--runs', '2', '--output', 'small.json'], { cwd });
  expect(await runOf('replay', 'small.json')).toMatchObject({ status: 'failed', edition: 11 });
});
