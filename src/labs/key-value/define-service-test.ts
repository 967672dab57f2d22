import type { World } from '../../harness/world.ts';
import { beyondCourse } from '../lab-test/checks.ts';
import type { Ending } from '../lab-test/ending.ts';
import type { LabEntry } from '../lab-test/lab-entry.ts';
import type { LabTest } from '../lab-test/lab-test.ts';
import { type FaultCounts, faultMinimums, requireMinimum } from '../lab-test/require-minimum.ts';
import { describeTest, type TestDefinition } from '../lab-test/test-definition.ts';
import { lagOf } from '../servers/lag.ts';
import { readWithoutMinorities } from './read-without-minorities.ts';
import type { AnyGroup, ServiceGroupOptions } from './service-group.ts';
import { expectSizes } from './sizes.ts';

export interface ServiceTestDefinition<Group> extends TestDefinition {
  servers: number;
  /** Absent: no snapshots. */
  maxRaftState?: number;
  /** A run that did less than this has tested nothing, and gets no verdict. */
  minimum: {
    /** Operations that clients have completed. */
    operations: number;
    faults?: FaultCounts;
  };
  /** True if the course's test ignores the result of an operation, and has no checker. */
  isHistoryBeyondCourse?: boolean;
  run(context: { cluster: Group }): Promise<void>;
  /** Goes on when the scenario is over, and its faults are repaired. */
  end?(cluster: Group, ending: Ending): Promise<void>;
}

/**
 * Defines a test of a replicated key/value service. The whole history must be linearizable at its end, and the logs
 * trimmed, whatever the test does.
 */
export function defineServiceTest<Group extends AnyGroup>(
  definition: ServiceTestDefinition<Group>,
  entry: LabEntry,
  makeGroup: new (world: World, options: ServiceGroupOptions) => Group,
): LabTest {
  const { maxRaftState = -1, isUnreliable = false, minimum } = definition;
  return {
    ...describeTest(definition),
    entry,
    prepare(world) {
      const servers = world.variation.servers ?? definition.servers;
      const cluster = new makeGroup(world, { servers, isReliable: !isUnreliable, maxRaftState });
      const expectLinearizable = () =>
        definition.isHistoryBeyondCourse
          ? beyondCourse(world, 'further check', () => cluster.expectLinearizable())
          : cluster.expectLinearizable();
      return {
        async run() {
          await definition.run({ cluster });
          expectLinearizable();
          beyondCourse(world, 'further check', () => expectSizes(cluster));
          requireMinimum([
            { what: 'completed operations', least: minimum.operations, count: cluster.history.completed },
            ...faultMinimums(cluster.faults, minimum.faults),
          ]);
        },
        async end(ending) {
          await readWithoutMinorities(cluster, [cluster], ending);
          if (definition.end === undefined) return;
          await definition.end(cluster, ending);
          cluster.expectLinearizable();
        },
        judge: expectLinearizable,
        lag: () => lagOf(cluster),
        stats: () => ({ peers: servers, commits: cluster.history.completed, faults: cluster.faults.schedule }),
      };
    },
  };
}
