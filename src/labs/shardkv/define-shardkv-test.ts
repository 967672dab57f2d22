import { readWithoutMinorities } from '../key-value/read-without-minorities.ts';
import { expectSizes } from '../key-value/sizes.ts';
import { beyondCourse } from '../lab-test/checks.ts';
import type { Ending } from '../lab-test/ending.ts';
import type { LabTest } from '../lab-test/lab-test.ts';
import { type FaultCounts, faultMinimums, requireMinimum } from '../lab-test/require-minimum.ts';
import { describeTest, type TestDefinition } from '../lab-test/test-definition.ts';
import { lagOfGroups } from '../servers/lag.ts';
import { ShardKvCluster } from './cluster.ts';
import { SHARDKV_ENTRY } from './entry.ts';

/** The last entries are applied in this time, and snapshots made, on every server. */
const REST_MS = 500;

export interface ShardKvTestDefinition extends TestDefinition {
  /** Absent: no snapshots. */
  maxRaftState?: number;
  /** A run that did less than this has tested nothing, and gets no verdict. */
  minimum: {
    /** Operations that clients have completed. */
    operations: number;
    faults?: FaultCounts;
  };
  run(context: { cluster: ShardKvCluster }): Promise<void>;
  /** Goes on when the scenario is over, and its faults are repaired. */
  end?(cluster: ShardKvCluster, ending: Ending): Promise<void>;
}

/**
 * Defines a test of the sharding lab. The whole history must be linearizable at its end, and the logs trimmed, whatever the test
 * does.
 */
export function defineShardKvTest(definition: ShardKvTestDefinition): LabTest {
  const { maxRaftState = -1, isUnreliable = false, minimum } = definition;
  return {
    ...describeTest(definition),
    ...(!definition.isExtra && { edition: 4 }),
    entry: SHARDKV_ENTRY,
    prepare(world) {
      const cluster = new ShardKvCluster(world, {
        maxRaftState,
        isReliable: !isUnreliable,
        leastOperations: minimum.operations,
      });
      return {
        async run() {
          await definition.run({ cluster });
          cluster.expectLinearizable();
          await cluster.elapse(REST_MS);
          beyondCourse(world, 'further check', () => expectSizes(cluster));
          requireMinimum([
            { what: 'completed operations', least: minimum.operations, count: cluster.history.completed },
            ...faultMinimums(cluster.faults, minimum.faults),
          ]);
        },
        async end(ending) {
          await readWithoutMinorities(cluster, [...cluster.groups.values()], ending);
          if (definition.end === undefined) return;
          await definition.end(cluster, ending);
          cluster.expectLinearizable();
        },
        judge: () => cluster.expectLinearizable(),
        lag: () => lagOfGroups([cluster.ctrlers, ...cluster.groups.values()]),
        stats: () => ({
          peers: cluster.servers.length,
          commits: cluster.history.completed,
          faults: cluster.faults.schedule,
        }),
      };
    },
  };
}
