import { leaderElection } from '../../../testkit/raft/contract.ts';
import { replicaAgreement } from '../contract.ts';
import { LATE_GIDS } from './test-basic.ts';
import type { Tester } from './tester.ts';

async function leaveJoin(tester: Tester): Promise<void> {
  await tester.query();
  await tester.check();
  await tester.join({ 1: ['x', 'y', 'z'], 2: ['a', 'b', 'c'] });
  await tester.check();
  await tester.query();
  await tester.join({ 3: ['j', 'k', 'l'] });
  await tester.check();
  await tester.query();
  await tester.checkServers();
  await tester.leave([1, 3]);
  await tester.check();
  await tester.query();
  await tester.checkServers();
  await tester.leave([2]);
}

async function concurrent(tester: Tester): Promise<void> {
  await tester.concurrently(async (clerk, i) => {
    const [gid, second, third] = [1000 + i, 2000 + i, 3000 + i];
    const groups = { [gid]: [`${gid}a`, `${gid}b`, `${gid}c`], [second]: [`${second}a`], [third]: [`${third}a`] };
    await tester.join(groups, clerk);
    await tester.leave([second, third], clerk);
  });
  await tester.check();
}

// The originals of these two sections compare the shards of groups 1 to 10, which do not exist by then.
async function lateJoin(tester: Tester): Promise<void> {
  await tester.query();
  await tester.join(Object.fromEntries(LATE_GIDS.map((gid) => [gid, [`${gid}a`, `${gid}b`]])));
  await tester.query();
}

async function lateLeave(tester: Tester): Promise<void> {
  await tester.leave(LATE_GIDS);
  await tester.query();
}

async function sameConfig(tester: Tester): Promise<void> {
  const { cluster } = tester;
  const leader =
    (await cluster.askForLeader()) ??
    cluster.fail(leaderElection, {
      kind: 'answer-without-leader',
      servers: cluster.connected.map(({ spec }) => spec.name),
    });
  const config = await tester.query();
  cluster.crash(leader);
  await tester.checkSame(replicaAgreement, -1, config, leader);
  cluster.restart(leader);
}

/** The sections of the course's `TestMulti`, in order. */
export const TEST_MULTI = { leaveJoin, concurrent, lateJoin, lateLeave, sameConfig };
