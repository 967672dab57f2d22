import { expect, test } from 'vitest';
import { RandomStream } from '../../../src/base/random.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { definedTest } from '../../../src/labs/registry.ts';
import { longHistory } from '../../../src/labs/shardctrler/situations.ts';
import { findTest } from '../../../src/runner/config/names.ts';
import { storedDigests } from '../../stored-digests.ts';
import { runReference } from '../services/run-scenario.ts';

test.each(['raft/election/one-voter', 'raft/persistence/figure-8-commit', 'kvraft/service/late-confirmation'])(
  '%s has its stored digest',
  async (name) => {
    expect((await runReference(definedTest(name))).digest).toBe(storedDigests().get(name));
  },
);

test('a variation makes a drawn workload smaller', async () => {
  const [shortRun] = longHistory(new RandomStream(1, 'short runs'));
  const labTest = { ...definedTest('shardctrler/stale-leader'), ...shortRun };
  // One configuration is made first, and then at least 70.
  expect(await runReference(labTest, [], { workload: { operations: 0 } })).toMatchObject({
    status: 'passed',
    commits: 71,
  });
});

test.each([0, 1, 2])('a service fails a test without faults if server %i decides alone', async (alone) => {
  const patch = {
    file: 'kvraft/server.ts',
    find: '(await replica.submit(command))',
    replace: `(env.me === ${alone} ? machine.apply(command) : undefined)`,
  };
  const { failure } = await runReference(definedTest('kvraft/service/same-texts'), [patch]);
  expect(failure?.property).toBe('progress');
  expect(failure?.actual).toContain(`with server ${alone} unreachable`);
});

test.each(['stale-leader', 'deposed-leader'])('servers that never say who leads fail shardctrler/%s', async (name) => {
  const patch = {
    file: 'shardctrler/server.ts',
    find: 'raft: replica.raft,',
    replace: 'raft: { ...replica.raft, getState: () => ({ term: 1, isLeader: false }) },',
  };
  const run = await runReference(definedTest(`shardctrler/${name}`), [patch]);
  expect(run).toMatchObject({ status: 'failed', failure: { property: 'leader election' } });
});

test('a stricter test in which too little happened has no verdict', async () => {
  const stricter = { ...definedTest('raft/log/fail-agree'), isExtra: true };
  const run = await runReference(stricter, [], { omittedFaults: [0] });
  expect(run).toMatchObject({ status: 'inconclusive', failure: { kind: 'vacuous', actual: '0' } });
});

test('servers that are to blame for that fail', async () => {
  const waitsForAllVotes = {
    file: 'raft/candidate.ts',
    find: 'if (!server.hasMajority(election.votes.size)) return;',
    replace: 'if (election.answers.size < server.others.length || !server.hasMajority(election.votes.size)) return;',
  };
  const run = await runReference(definedTest('raft/log/longer-tail'), [waitsForAllVotes]);
  expect(run).toMatchObject({ status: 'failed', failure: { property: 'leader election' } });
});

test('backup counts the steps back, however many heartbeats there are, and however slow the steps are', async () => {
  const file = 'raft/leader.ts';
  const backup = definedTest('raft/log/backup');
  const eager = { file, find: 'HEARTBEAT_INTERVAL_MS = 100', replace: 'HEARTBEAT_INTERVAL_MS = 20' };
  expect((await runReference(backup, [eager])).status).toBe('passed');
  const onePerHeartbeat = {
    file,
    find: '= nextIndexAfterConflict(server, args, reply);',
    replace: '= Math.min(args.prevLogIndex, reply.xLen! + 1); return;',
  };
  const onlyWhenMatched = {
    file,
    find: 'if (pacing.isWaiting) return;',
    replace: 'if (pacing.isWaiting || (nextIndex > 1 && server.matchIndex[peer] === 0)) return;',
  };
  expect((await runReference(backup, [onePerHeartbeat, onlyWhenMatched], { checks: 'strict' })).failure?.property).toBe(
    'fast backup',
  );
});

test('a command that comes again is forgiven in 2021, and not in 2022', async () => {
  const repeats = {
    file: 'raft/apply.ts',
    find: 'await server.env.apply(msg);',
    replace: '{ await server.env.apply(msg); if (msg.commandValid) await server.env.apply(msg); }',
  };
  const runIn = (year: string) => runReference(findTest(findCourse(year), '2D/snapshot-init'), [repeats]);
  expect((await runIn('2021')).status).toBe('passed');
  expect((await runIn('2022')).failure?.property).toBe('apply order');
});
