import { logIsTrimmed } from '../../../testkit/contract/replicated.ts';
import { expectAtMost, scenario, TestList } from '../../../testkit/verbs.ts';
import type { RsmCluster } from '../cluster.ts';
import { RSM, RSM_COURSE } from '../lab.ts';
import { STATE_FACTOR } from '../limits.ts';
import { Submitter } from '../submitter.ts';

/** The course's tests of the replicated state machine with snapshots, in its order. */
export const tests = new TestList(RSM_COURSE, 'kvraft1/snapshots', { goName: 'Test<name><part>' });

const SUMS = 100;
const MAX_RAFT_STATE = 1_000;

tests.add('snapshot', 'Test creating and restoring snapshot', {
  holdRuns: 1,
  property: logIsTrimmed,
  faults: ['all servers restarted from their snapshots'],
  maxRaftState: MAX_RAFT_STATE,
  minimum: { sums: SUMS + 1, faults: { restart: 3 } },
  async run({ cluster }) {
    const submitter = new Submitter(cluster);
    for (let sum = 0; sum < SUMS; sum++) await submitter.increment();
    await submitter.expectCounter(SUMS);
    expectTrimmed(cluster);
    cluster.crashAll();
    cluster.restartAll();
    await submitter.increment();
    await submitter.expectCounter(SUMS + 1);
  },
  withHolds: scenario(RSM, {
    maxRaftState: MAX_RAFT_STATE,
    minimum: { sums: SUMS + 1, faults: { restart: 3 } },
    async run({ cluster }) {
      for (let sum = 0; sum < SUMS; sum++) await cluster.submit();
      await cluster.expectCount(SUMS);
      expectTrimmed(cluster);
      cluster.crashAll();
      cluster.restartAll();
      await cluster.submit();
      await cluster.expectCount(SUMS + 1);
    },
  }),
});

/** @throws PropertyViolated when a server has more than twice as much Raft state as it should. */
function expectTrimmed({ world, servers, maxRaftState }: RsmCluster): void {
  const mostBytes = STATE_FACTOR * maxRaftState;
  for (const server of servers) expectAtMost(world, logIsTrimmed, server, { part: 'state', mostBytes, maxRaftState });
}
