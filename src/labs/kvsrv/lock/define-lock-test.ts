import type { Ending } from '../../lab-test/ending.ts';
import type { LabTest } from '../../lab-test/lab-test.ts';
import { type FaultCounts, faultMinimums, requireMinimum } from '../../lab-test/require-minimum.ts';
import { describeTest, type TestDefinition } from '../../lab-test/test-definition.ts';
import { LOCK_ENTRY } from '../entry.ts';
import { LockCluster } from './lock-cluster.ts';

export interface LockTestDefinition extends TestDefinition {
  /** A run that did less than this has tested nothing, and gets no verdict. */
  minimum: {
    /** Calls of `acquire` and `release` that have returned. */
    uses: number;
    faults?: FaultCounts;
  };
  run(context: { cluster: LockCluster }): Promise<void>;
  /** Goes on when the scenario is over, and all locks are released. */
  end?(cluster: LockCluster, ending: Ending): Promise<void>;
}

/** Defines a test of the lock. Whatever the test does, no two clients may hold a lock. */
export function defineLockTest(definition: LockTestDefinition): LabTest {
  const { isUnreliable = false, minimum } = definition;
  return {
    ...describeTest(definition),
    entry: LOCK_ENTRY,
    prepare(world) {
      const cluster = new LockCluster(world, { isReliable: !isUnreliable });
      return {
        async run() {
          await definition.run({ cluster });
          requireMinimum([
            { what: 'uses of locks', least: minimum.uses, count: cluster.uses.completed },
            ...faultMinimums(cluster.faults, minimum.faults),
          ]);
        },
        end: async (ending) => definition.end?.(cluster, ending),
        stats: () => ({ peers: 1, commits: cluster.uses.completed, faults: cluster.faults.schedule }),
      };
    },
  };
}
