import { beyondCourse } from '../lab-test/checks.ts';
import { isBeforeEdition } from '../lab-test/edition.ts';
import type { Ending } from '../lab-test/ending.ts';
import type { LabTest } from '../lab-test/lab-test.ts';
import { type FaultCounts, faultMinimums, requireMinimum } from '../lab-test/require-minimum.ts';
import { describeTest, type TestDefinition } from '../lab-test/test-definition.ts';
import { lagOf } from '../servers/lag.ts';
import { askWithoutMinorities } from '../servers/without-minorities.ts';
import { Admin } from './admin.ts';
import { CtrlerCluster } from './cluster.ts';
import { expectGroups } from './config-checks.ts';
import { SHARDCTRLER_ENTRY } from './entry.ts';
import { type Section, Tester } from './originals/tester.ts';
import { immutableHistory, minimalTransfer } from './properties.ts';

const SERVERS = 3;

export interface ShardCtrlerTestDefinition extends TestDefinition {
  /** A run that did less than this has tested nothing, and gets no verdict. */
  minimum: {
    /** The number of configurations that were made. */
    configs: number;
    faults?: FaultCounts;
  };
  /** The sections of the course's test that are the scenario. `run` is then the beginning of the final phase. */
  original?(year: number | undefined): readonly Section[];
  run(context: { cluster: CtrlerCluster; admin: Admin }): Promise<void>;
  /** Goes on when the scenario is over, and its faults are repaired. */
  end?(cluster: CtrlerCluster, ending: Ending, admin: Admin): Promise<void>;
}

/**
 * Defines a test of the shard controller lab: three servers of the controller, and an administrator who has seen configuration 0. Every
 * configuration must still be the same at the end.
 */
export function defineShardCtrlerTest(definition: ShardCtrlerTestDefinition): LabTest {
  return {
    ...describeTest(definition),
    ...(definition.original && { edition: 4 }),
    entry: SHARDCTRLER_ENTRY,
    prepare(world) {
      const cluster = new CtrlerCluster(world, SERVERS);
      const further = (check: () => void) => beyondCourse(world, 'further check', check);
      const admin = new Admin(cluster.newClerk(), definition.property === minimalTransfer ? further : undefined);
      world.network.isReliable = !definition.isUnreliable;
      const { year } = world.variation;
      const sections = isBeforeEdition(4, world.variation) ? undefined : definition.original?.(year);
      const tester = new Tester(cluster, admin.clerk);
      const runOurs = async () => {
        await definition.run({ cluster, admin });
        await admin.reread(immutableHistory, 'at the end of the test');
        requireMinimum([
          { what: 'configurations', least: definition.minimum.configs, count: admin.history.length - 1 },
          ...faultMinimums(cluster.faults, definition.minimum.faults),
        ]);
      };
      return {
        async run() {
          if (sections !== undefined) return tester.play(sections);
          await admin.start();
          await runOurs();
        },
        async end(ending) {
          if (sections !== undefined) {
            ending.stage('all groups leave, and the test checks every configuration of further changes');
            await admin.takeOver(tester.groups);
            await runOurs();
          }
          const clerk = cluster.newClerk();
          await askWithoutMinorities(cluster, ending, {
            groups: [cluster],
            client: clerk.node,
            questions: admin.history,
            // Replicas that place the shards differently lose points in the tests of that property only.
            ask: async ({ num, groups }) => expectGroups(await clerk.query(num), groups),
          });
          await definition.end?.(cluster, ending, admin);
        },
        lag: () => lagOf(cluster),
        stats: () => ({
          peers: SERVERS,
          commits: tester.changes + Math.max(0, admin.history.length - 1),
          faults: cluster.faults.schedule,
        }),
      };
    },
  };
}
