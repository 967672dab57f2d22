import { join } from 'node:path';
import { expect, test } from 'vitest';
import { R19 } from '../../../reference/planted-bugs/labs/raft/R19-truncate-always.ts';
import { parseToken, tokenOf } from '../../../src/execution/token.ts';
import { EDITION } from '../../../src/harness/variation.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { definedTest, TESTS } from '../../../src/labs/registry.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { everyNth, sampled } from '../../gate.ts';
import { oldData } from '../../old-data.ts';
import { buggyReference } from '../search/buggy.ts';
import { runReference } from '../services/run-scenario.ts';

const course = findCourse('2026');
const released = join(oldData(), 'ef122b86', 'reference', 'labs');

/** The tests that have changed since 0.3.0, with their digests for seed 1 and the reference of that release. */
const CHANGED = [
  ['raft/election/late-requests', '2277a4a60cb3'],
  ['raft/log/leader-again', 'f130261a8536'],
  ['raft/log/overtaken-append', '65df1a96836c'],
  ['raft/log/slow-service', 'fccf2391056f'],
  ['raft/persistence/term-survives-crash', '9056bbecfa99'],
  ['raft/persistence/crash-between-effects', '52c04a716271'],
  ['raft/snapshots/snapshot-in-turn', '1b696fb8d179'],
  ['raft/snapshots/overtaken-snapshot', '53cc0b10d510'],
  ['raft/snapshots/crash-between-effects', 'c324c76ec6c9'],
];

test.each(CHANGED)('a token of %s without an edition plays the run of 0.3.0', async (name, digest) => {
  const cell = parseToken(course, `${name}@1`);
  const digestWith = async (variation) => (await runReference(cell.test, [], variation, 1, released)).digest;
  expect((await digestWith(cell.variation)).slice(0, 12)).toBe(digest);
  expect((await digestWith({})).slice(0, 12)).not.toBe(digest);
});

/** The same for the ports of MapReduce and of the labs up to 2024. In some, only faulty code has another run today. */
const PORTS_UNTIL_2024 = [
  ['mapreduce/wc', 'f6b73dae4a4c'],
  ['mapreduce/indexer', '8e1c22a52189'],
  ['mapreduce/map-parallelism', 'ffca1bc5ea3e'],
  ['mapreduce/reduce-parallelism', 'e79b137576bf'],
  ['mapreduce/job-count', 'e7ffbf4ecc63'],
  ['mapreduce/early-exit', '7cb6a52fe978'],
  ['mapreduce/crash', 'cb9ec086fe20'],
  ['kvraft/service/basic', 'ab017f53779e'],
  ['kvraft/service/concurrent', '2b75bc17713a'],
  ['kvraft/service/unreliable', '6bd44cd58b73'],
  ['kvraft/service/unreliable-one-key', '7041ab20c8f9'],
  ['kvraft/service/many-partitions-one-client', '24d907433f06'],
  ['kvraft/service/many-partitions-many-clients', '045987aea769'],
  ['kvraft/service/persist-one-client', '51cbc1df94d6'],
  ['kvraft/service/persist-concurrent', '31e2a81cad56'],
  ['kvraft/service/persist-concurrent-unreliable', '85a340952f2b'],
  ['kvraft/service/persist-partition', '5704ed117dc6'],
  ['kvraft/service/persist-partition-unreliable', '63cf06dd4ae0'],
  ['kvraft/service/persist-partition-unreliable-linearizable', 'aa5afe59cf16'],
  ['kvraft/snapshots/snapshot-rpc', 'c7870e1aa840'],
  ['kvraft/snapshots/snapshot-recover', '52e482aa9437'],
  ['kvraft/snapshots/snapshot-recover-many-clients', '81d4dab54722'],
  ['kvraft/snapshots/snapshot-unreliable', '011bbc5c01c7'],
  ['kvraft/snapshots/snapshot-unreliable-recover', '0963f6b46d2e'],
  ['kvraft/snapshots/snapshot-unreliable-recover-concurrent-partition', '23e68e3a239c'],
  ['kvraft/snapshots/snapshot-unreliable-recover-concurrent-partition-linearizable', '9ea58b51a372'],
  ['shardctrler/basic-leave-join', 'c2a867cf4ed9'],
  ['shardctrler/historical-queries', '8bda4b8b90b1'],
  ['shardctrler/move', 'd3790e00429f'],
  ['shardctrler/concurrent-leave-join', '49029a1b70d7'],
  ['shardctrler/minimal-transfers-after-joins', 'c87cf90f12ed'],
  ['shardctrler/minimal-transfers-after-leaves', '924dd9e55879'],
  ['shardctrler/multi-leave-join', '966b60dea28a'],
  ['shardctrler/concurrent-multi-leave-join', '2a280860ccca'],
  ['shardctrler/minimal-transfers-after-multijoins', 'ef7d24669ef0'],
  ['shardctrler/minimal-transfers-after-multileaves', '60c32d08260f'],
  ['shardctrler/same-config-on-servers', 'b3cad3db686f'],
  ['shardkv/static-shards', 'b65b8759942f'],
  ['shardkv/join-leave', '14646cabf700'],
  ['shardkv/snapshot', 'c341c56dfc6f'],
  ['shardkv/miss-change', '1fec92880696'],
  ['shardkv/concurrent-1', 'def694ca23a5'],
  ['shardkv/concurrent-2', '0c2ba9a6c7bc'],
  ['shardkv/concurrent-3', '9fa6873f9747'],
  ['shardkv/unreliable-1', 'e3a8ca291298'],
  ['shardkv/unreliable-2', '1a095b241ee4'],
  ['shardkv/unreliable-3', 'a77c118aaf8f'],
  ['shardkv/challenge-1-delete', 'cdeba536b407'],
  ['shardkv/challenge-2-unaffected', 'fe4e5a728892'],
  ['shardkv/challenge-2-partial', '55d219151ee8'],
  ['kvappend/basic', '5748a50aade0'],
  ['kvappend/concurrent', '2ed3aa5a64cf'],
  ['kvappend/unreliable', '51e49282a1ba'],
  ['kvappend/unreliable-one-key', '4ad1ed2f9673'],
  ['kvappend/mem-get', '8b9a4192edee'],
  ['kvappend/mem-put', '4cab19efaf21'],
  ['kvappend/mem-append', 'a44429385d94'],
];

test.each(sampled(PORTS_UNTIL_2024, everyNth(6)))(
  'a token of %s without an edition keeps its run',
  async (name, digest) => {
    const cell = parseToken(findCourse('2024'), `${name}@1`);
    expect((await runReference(cell.test, [], cell.variation, 1, released)).digest.slice(0, 12)).toBe(digest);
  },
);

test('every test with a later edition has its released digest here', () => {
  const listed = [...CHANGED, ...PORTS_UNTIL_2024].map(([name]) => name);
  expect(
    TESTS.filter(({ edition }) => edition > 3)
      .map(({ name }) => name)
      .sort(),
  ).toEqual(listed.sort());
});

test('a change of shared code does not reach a test that does not name its edition', async () => {
  const { edition: _, ...unmarked } = definedTest(CHANGED[0][0]);
  expect((await runReference(unmarked, [], {}, 1, released)).digest.slice(0, 12)).toBe(CHANGED[0][1]);
});

test.each([
  ['3B/overtaken-append@7', '3B/overtaken-append@7'],
  ['3B/overtaken-append@7v4', '3B/overtaken-append@7v4'],
  ['3B/search@7v4~holds.1~without.2-3', '3B/search@7v4~holds.1~without.2-3'],
  ['3B/basic-agree@7v4', '3B/basic-agree@7'],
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
  const cwd = buggyReference(...R19.patches.map(({ file, find, replace }) => ({ file, from: find, to: replace })));
  const runOf = async (...args: string[]) =>
    JSON.parse((await labs([...args, '--course', '2026', '--reporter', 'json'], { cwd })).stdout).parts[0].tests[0];
  const failed = await runOf('test', '3B/overtaken-append', '--seeds', '1');
  expect(failed).toMatchObject({ status: 'failed', seed: 1, edition: 4 });
  const [token] = failed.failure.replay.match(/\S+@\S+/);
  expect(token).toBe('3B/overtaken-append@1v4');
  expect((await runOf('replay', token)).digest).toBe(failed.digest);
  await labs(['shrink', token, '--course', '2026', '--runs', '2', '--output', 'small.json'], { cwd });
  expect(await runOf('replay', 'small.json')).toMatchObject({ status: 'failed', edition: 4 });
});
