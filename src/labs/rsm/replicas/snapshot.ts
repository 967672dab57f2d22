import { logIsTrimmed } from '../../key-value/properties.ts';
import type { RsmCluster } from '../cluster.ts';
import { defineRsmTest } from '../define-rsm-test.ts';

const SUMS = 100;
export const MAX_RAFT_STATE = 1_000;

export const snapshot = defineRsmTest({
  name: 'kvraft1/snapshots/snapshot',
  title: 'Test creating and restoring snapshot',
  property: logIsTrimmed,
  maxRaftState: MAX_RAFT_STATE,
  faults: ['all servers restarted from their snapshots'],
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
});

/** @throws PropertyViolated when a server has more than twice as much Raft state as it should. */
export function expectTrimmed(cluster: RsmCluster): void {
  for (const { disk, spec } of cluster.servers) {
    if (disk.stateSizeBytes <= 2 * MAX_RAFT_STATE) continue;
    cluster.fail(logIsTrimmed, {
      message: `the persisted Raft state of ${spec.name} is too large`,
      expected: `at most ${2 * MAX_RAFT_STATE} bytes of Raft state: maxRaftState is ${MAX_RAFT_STATE}`,
      actual: `${disk.stateSizeBytes} bytes`,
    });
  }
}
