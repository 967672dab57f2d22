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

const course = findCourse('2026');
const released = join(oldData('ef122b86'), 'reference', 'labs');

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
  const plannedRun = parseToken(course, `${name}@1`);
  const digestWith = async (variation) => (await runReference(plannedRun.test, [], variation, 1, released)).digest;
  expect((await digestWith(plannedRun.variation)).slice(0, 12)).toBe(digest);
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

test.each(PORTS_UNTIL_2024)('a token of %s without an edition keeps its run', async (name, digest) => {
  const plannedRun = parseToken(findCourse('2024'), `${name}@1`);
  expect((await runReference(plannedRun.test, [], plannedRun.variation, 1, released)).digest.slice(0, 12)).toBe(digest);
});

test('every test with a later edition has its released digest here', () => {
  const listed = [...CHANGED, ...PORTS_UNTIL_2024, ...PORTS_SINCE_2025].map(([name]) => name);
  expect(
    TESTS.filter(({ edition }) => edition > 3)
      .map(({ name }) => name)
      .sort(),
  ).toEqual(listed.sort());
});

/** The same for the ports of the labs since 2025. */
const PORTS_SINCE_2025 = [
  ['kvsrv/reliable-put', 'fa5863478be8'],
  ['kvsrv/put-concurrent-reliable', '1b0e3f2b6572'],
  ['kvsrv/mem-put-many-clients-reliable', '158bb8cd9d15'],
  ['kvsrv/unreliable-net', '7418a6df3e1f'],
  ['kvsrv/reliable-basic', '8b5e76a167bb'],
  ['kvsrv/reliable-nested', '6ce2138b4e14'],
  ['kvsrv/one-client-reliable', '349e3ab088f1'],
  ['kvsrv/many-clients-reliable', 'b21b30e7d359'],
  ['kvsrv/one-client-unreliable', '8e3e64562dc5'],
  ['kvsrv/many-clients-unreliable', 'abfe3522d724'],
  ['rsm/basic', 'b4cd421762a6'],
  ['rsm/concurrent', '9dfc68399e7a'],
  ['rsm/leader-failure', '25786bc5c073'],
  ['rsm/leader-partition', '66abc7cfdd4c'],
  ['rsm/restart-replay', 'f397a504e54f'],
  ['rsm/shutdown', '71ae1402895f'],
  ['rsm/restart-submit', '28c6058027fd'],
  ['kvraft1/snapshots/snapshot', '0cb716146ce1'],
  ['kvraft1/service/basic', '1a3320781516'],
  ['kvraft1/service/speed', 'f104c7739f99'],
  ['kvraft1/service/concurrent', '85f9609c08e5'],
  ['kvraft1/service/unreliable', '5cf2f0fa4782'],
  ['kvraft1/service/one-partition', 'a75de3539ac4'],
  ['kvraft1/service/many-partitions-one-client', '734b3529f341'],
  ['kvraft1/service/many-partitions-many-clients', 'e4c9510db42c'],
  ['kvraft1/service/persist-one-client', '1d1b27c72aa4'],
  ['kvraft1/service/persist-concurrent', '8215bf9a2be9'],
  ['kvraft1/service/persist-concurrent-unreliable', '19bd6e5a66eb'],
  ['kvraft1/service/persist-partition', 'dca065508055'],
  ['kvraft1/service/persist-partition-unreliable', 'e0c2fc077a60'],
  ['kvraft1/service/persist-partition-unreliable-linearizable', '22c1818ed0e1'],
  ['kvraft1/snapshots/snapshot-rpc', '19c523322d3c'],
  ['kvraft1/snapshots/snapshot-size', '00a72016d121'],
  ['kvraft1/snapshots/speed', '707da51ce75b'],
  ['kvraft1/snapshots/snapshot-recover', '613b97903eea'],
  ['kvraft1/snapshots/snapshot-recover-many-clients', 'a7d414aa12e0'],
  ['kvraft1/snapshots/snapshot-unreliable', 'd5ff705fde49'],
  ['kvraft1/snapshots/snapshot-unreliable-recover', '12c6c6f53a57'],
  ['kvraft1/snapshots/snapshot-unreliable-recover-concurrent-partition', 'a841e56b8f4d'],
  ['kvraft1/snapshots/snapshot-unreliable-recover-concurrent-partition-linearizable', 'e55fbac35fb2'],
  ['shardkv1/groups/init-query', '7e6737f0f206'],
  ['shardkv1/groups/static-one-shard-group', '4fbeadcfdd12'],
  ['shardkv1/groups/join-basic', 'd7fdec2c6f79'],
  ['shardkv1/groups/delete-basic', 'cb547313544a'],
  ['shardkv1/groups/join-leave-basic', '38eabad67d89'],
  ['shardkv1/groups/many-join-leave-reliable', '82846716e6c2'],
  ['shardkv1/groups/many-join-leave-unreliable', 'a2356b9140ef'],
  ['shardkv1/groups/shutdown', '08d05968a4d4'],
  ['shardkv1/groups/progress-shutdown', 'a5a04d559d61'],
  ['shardkv1/groups/progress-join', '2d103113f38e'],
  ['shardkv1/groups/one-concurrent-clerk-reliable', 'f36f6dabb306'],
  ['shardkv1/groups/one-concurrent-clerk-unreliable', '926076a8ca25'],
  ['shardkv1/groups/many-concurrent-clerk-reliable', '1dea948801c4'],
  ['shardkv1/groups/many-concurrent-clerk-unreliable', 'bb9a0fbc7e39'],
  ['shardkv1/recovery/join-leave', '235cc1eb4a70'],
  ['shardkv1/recovery/recover-ctrler', 'f677f25e5485'],
  ['shardkv1/concurrent/concurrent-reliable', 'd82b04765da2'],
  ['shardkv1/concurrent/acquire-lock-concurrent-unreliable', 'a0e6d4e9b73f'],
  ['shardkv1/concurrent/partition-controller-join', '51e6b2a58f43'],
  ['shardkv1/concurrent/partition-recovery-reliable-no-clerk', '078c7a3de7a2'],
  ['shardkv1/concurrent/partition-recovery-unreliable-no-clerk', 'e534abc4cc7f'],
  ['shardkv1/concurrent/partition-recovery-reliable-clerks', 'b17024d90b88'],
  ['shardkv1/concurrent/partition-recovery-unreliable-clerks', '2d2ca21841ba'],
];

test.each(PORTS_SINCE_2025)('a token of %s without an edition keeps its scenario', async (name, digest) => {
  const plannedRun = parseToken(course, `${name}@1`);
  expect((await runReference(plannedRun.test, [], plannedRun.variation, 1, released)).digest.slice(0, 12)).toBe(digest);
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
  expect(failed).toMatchObject({ status: 'failed', seed: 1, edition: 5 });
  const [token] = failed.failure.replay.match(/\S+@\S+/);
  expect(token).toBe('3B/overtaken-append@1v5');
  expect((await runOf('replay', token)).digest).toBe(failed.digest);
  await labs(['shrink', token, '--course', '2026', '--runs', '2', '--output', 'small.json'], { cwd });
  expect(await runOf('replay', 'small.json')).toMatchObject({ status: 'failed', edition: 5 });
});
