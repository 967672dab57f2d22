import type { World } from '../../harness/world.ts';
import { beyondCourse } from '../lab-test/checks.ts';
import type { Ending } from '../lab-test/ending.ts';
import type { LabEntry } from '../lab-test/lab-entry.ts';
import type { LabTest } from '../lab-test/lab-test.ts';
import { type FaultCounts, faultMinimums, requireMinimum } from '../lab-test/require-minimum.ts';
import { describeTest, type TestDefinition } from '../lab-test/test-definition.ts';
import type { OneServer } from './one-server.ts';

export interface OneServerTestDefinition<Cluster> extends TestDefinition {
  /** A run that did less than this has tested nothing, and gets no verdict. */
  minimum: {
    /** Operations that clients have completed. */
    operations: number;
    faults?: FaultCounts;
  };
  /** True if the course's test ignores results of operations, and has no checker. */
  isHistoryBeyondCourse?: boolean;
  run(context: { cluster: Cluster }): Promise<void>;
  /** Goes on when the scenario is over. */
  end?(cluster: Cluster, ending: Ending): Promise<void>;
}

/** Defines a test of a key/value server on one machine. The whole history must be linearizable at its end. */
export function defineOneServerTest<Cluster extends OneServer>(
  entry: LabEntry,
  LabCluster: new (world: World, options: { isReliable: boolean }) => Cluster,
  definition: OneServerTestDefinition<Cluster>,
): LabTest {
  const { isUnreliable = false, minimum } = definition;
  return {
    ...describeTest(definition),
    entry,
    prepare(world) {
      const cluster = new LabCluster(world, { isReliable: !isUnreliable });
      const expectLinearizable = () =>
        definition.isHistoryBeyondCourse
          ? beyondCourse(world, 'further check', () => cluster.expectLinearizable())
          : cluster.expectLinearizable();
      return {
        async run() {
          await definition.run({ cluster });
          expectLinearizable();
          requireMinimum([
            { what: 'completed operations', least: minimum.operations, count: cluster.history.completed },
            ...faultMinimums(cluster.faults, minimum.faults),
          ]);
        },
        async end(ending) {
          if (definition.end === undefined) return;
          await definition.end(cluster, ending);
          cluster.expectLinearizable();
        },
        judge: expectLinearizable,
        stats: () => ({ peers: 1, commits: cluster.history.completed, faults: cluster.faults.schedule }),
      };
    },
  };
}
