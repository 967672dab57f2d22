import { expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { FEATURES } from '../../../src/labs/raft/features.ts';
import { APPENDS, COMPACTS, delayedMessageRuns } from '../../../src/labs/raft/short-runs/delayed-messages.ts';
import { LOG_CHANGES, premiseRuns, restartRuns } from '../../../src/labs/raft/short-runs/parts.ts';
import { raftRun } from '../../../src/labs/raft/short-runs/raft-run.ts';
import { definedTest } from '../../../src/labs/registry.ts';
import { playWhole } from '../../../src/testkit/lab-test/short-runs.ts';
import { runReference } from '../services/run-scenario.ts';
import { splitInHalves } from './split-in-halves.ts';

const { election, log, persistence, snapshots } = FEATURES;

/** Plays one series of short runs after a main run that does nothing. */
async function failureIn(series, patches, variation = {}) {
  const prepare = () => ({ run: async () => {}, stats: () => ({ peers: 0, commits: 0, faults: [] }) });
  const labTest = { ...definedTest('raft/log/swarm'), prepare, shortRuns: [series] };
  return (await runReference(labTest, patches, variation)).failure;
}

test('Figure 8 needs no crash', async () => {
  const failure = await failureIn(premiseRuns(log, ['old-entry']), labBug('R68').patches);
  expect(failure?.message).toMatch(/different commands were applied there/);
});

test('a restart shows an unsaved entry, without the invariant that reads messages', async () => {
  const variation = { waived: ['raft.persist-before-reply'] };
  const failure = await failureIn(restartRuns(persistence, LOG_CHANGES), labBug('R69').patches, variation);
  expect(failure?.property).toBe('state machine safety');
  expect(failure?.shortRun).toContain('a follower replaces an entry, so that its log keeps its length, and restarts');
});

test('the RPCs to delay are learned, whatever their names', async () => {
  const renamed = [
    { file: 'raft/leader.ts', find: "('InstallSnapshot', args)", replace: "('Catchup', args)" },
    { file: 'raft.ts', find: 'InstallSnapshot: ', replace: 'Catchup: ' },
  ];
  const series = delayedMessageRuns(snapshots, COMPACTS);
  expect(await failureIn(series, renamed)).toBeNull();
  const failure = await failureIn(series, [...renamed, ...labBug('R70').patches]);
  expect(failure?.property).toBe('followers catch up');
  expect(failure?.shortRun).toMatch(/of Catchup from (server \d) to server \d is delayed while \1 takes a snapshot/);
});

test('a delayed reply shows a matchIndex that is taken from the present log', async () => {
  const find = 'recordMatch(server, peer, args.prevLogIndex + args.entries.length);';
  const patch = { file: 'raft/leader.ts', find, replace: 'recordMatch(server, peer, server.log.lastIndex);' };
  expect((await failureIn(delayedMessageRuns(log, APPENDS), [patch]))?.kind).toBe('safety');
});

test('a rule that is broken without harm is followed up', async () => {
  // A leader is elected again, and commits its entry of the earlier term by counting. Nobody has a rival entry.
  const reElection = raftRun(log, 3, async (run) => {
    const { cluster } = run;
    const leader = await run.commit();
    cluster.partitionAllBut([]);
    run.submit(leader, 1);
    await cluster.sleep(1_000);
    await run.relyOn([leader, cluster.next(leader)]);
  });
  const failure = await failureIn(() => [reElection], labBug('R68').patches);
  expect(failure?.property).toBe('state machine safety');
  expect(failure?.shortRun).toContain('a step seems to break a rule of the paper');
});

test('a failure in a situation says what happened there', async () => {
  const { failure } = await runReference(definedTest(labBug('R65').scenario), labBug('R65').patches);
  expect(failure?.shortRun).toContain('the test splits a cluster of four servers');
});

test('with delayed messages an invariant gives a verdict, and a conclusion of the test does not', async () => {
  const strategy = { name: 'priorities', salt: 1 } as const;
  expect((await runReference(splitInHalves(election), labBug('R65').patches, { strategy })).status).toBe('failed');
  expect((await runReference(splitInHalves(log), labBug('R66').patches, { strategy })).status).toBe('inconclusive');
});

test.each([
  ['keeps the clocks that it asks for', { skewsClocks: true }, {}, []],
  ['has ordinary clocks otherwise', {}, {}, ['clock']],
  ['has none when its hang is judged', { skewsClocks: true }, { omittedKinds: ['clock'] }, ['clock']],
])('a short run %s', async (_, short, variation, omitted) => {
  const variations = [];
  const play = async (single) => {
    variations.push(single.variation);
    return { status: 'passed', failure: null, events: 1 };
  };
  const main = { test: { ...definedTest('raft/log/swarm'), shortRuns: [() => [short]] }, seed: 1, variation };
  await playWhole(main, play, { isGo: false });
  expect(variations[1].omittedKinds).toEqual(omitted);
});
