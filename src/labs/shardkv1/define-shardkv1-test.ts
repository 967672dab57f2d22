import { readWithoutMinorities } from '../key-value/read-without-minorities.ts';
import type { Ending } from '../lab-test/ending.ts';
import type { LabTest } from '../lab-test/lab-test.ts';
import { type FaultCounts, faultMinimums, requireMinimum } from '../lab-test/require-minimum.ts';
import { describeTest, type TestDefinition } from '../lab-test/test-definition.ts';
import { lagOfGroups } from '../servers/lag.ts';
import { Shardkv1Cluster } from './cluster.ts';
import type { Controller } from './controller.ts';
import { SHARDKV1_ENTRY } from './entry.ts';

export interface Shardkv1TestDefinition extends TestDefinition {
  /** Absent: no snapshots. */
  maxRaftState?: number;
  /** The number of groups that the test may use. */
  groups: number;
  /** A run that did less than this has tested nothing, and gets no verdict. */
  minimum: {
    /** Operations that clients have completed. */
    operations: number;
    faults?: FaultCounts;
  };
  /** Group 1 runs and has all shards; the controller has stored the first configuration. */
  run(context: { cluster: Shardkv1Cluster; controller: Controller }): Promise<void>;
  /** Finishes a change that the scenario may have left unfinished, before the final phase reads all keys. */
  settle?(cluster: Shardkv1Cluster, ending: Ending): Promise<void>;
  /** Goes on when the scenario is over, and its faults are repaired. */
  end?(cluster: Shardkv1Cluster, ending: Ending): Promise<void>;
}

/** Defines a test of shard groups. The whole history must be linearizable at its end, whatever the test does. */
export function defineShardkv1Test(definition: Shardkv1TestDefinition): LabTest {
  const { maxRaftState = -1, isUnreliable = false, groups, minimum } = definition;
  return {
    ...describeTest(definition),
    entry: SHARDKV1_ENTRY,
    prepare(world) {
      const cluster = new Shardkv1Cluster(world, { maxRaftState, isReliable: !isUnreliable, groups });
      return {
        async run() {
          await definition.run({ cluster, controller: await cluster.firstController() });
          cluster.expectLinearizable();
          requireMinimum([
            { what: 'completed operations', least: minimum.operations, count: cluster.history.completed },
            ...faultMinimums(cluster.faults, minimum.faults),
          ]);
        },
        async end(ending) {
          if (definition.settle !== undefined) await definition.settle(cluster, ending);
          await readWithoutMinorities(cluster, [...cluster.groups.values()], ending);
          if (definition.end === undefined) return;
          await definition.end(cluster, ending);
          cluster.expectLinearizable();
        },
        judge: () => cluster.expectLinearizable(),
        lag: () => lagOfGroups([...cluster.groups.values()]),
        stats: () => ({
          peers: cluster.peers,
          commits: cluster.history.completed,
          faults: cluster.faults.schedule,
        }),
      };
    },
  };
}
