import type { World } from '../../harness/world.ts';
import { beyondCourse } from '../lab-test/checks.ts';
import type { Ending } from '../lab-test/ending.ts';
import { type LabTest, partOf } from '../lab-test/lab-test.ts';
import { type FaultCounts, faultMinimums, requireMinimum } from '../lab-test/require-minimum.ts';
import { describeTest, type TestDefinition } from '../lab-test/test-definition.ts';
import { lagOf } from '../servers/lag.ts';
import { applyOrder } from '../servers/properties.ts';
import { repair } from '../servers/repair.ts';
import { RaftCluster } from './cluster.ts';
import { expectCaughtUp } from './endings/expect-caught-up.ts';
import { RAFT_ENTRY } from './entry.ts';
import { logCompaction } from './properties.ts';

const BEFORE_PERSISTENCE = ['raft/election', 'raft/log'];

export interface RaftTestDefinition extends TestDefinition {
  servers: number;
  takesSnapshots?: boolean;
  isServiceSlow?: boolean;
  /** Lets the seed decide, instead of the fields above. */
  draw?(world: World): { servers: number; isServiceSlow: boolean };
  /** A run that did less than this has tested nothing, and gets no verdict. */
  minimum: {
    commits?: number;
    elections?: number;
    /** Servers that crashed, at a crash point or otherwise. */
    crashes?: number;
    /** Snapshots of the leader that took a follower forward. */
    snapshotsInstalled?: number;
    faults?: FaultCounts;
  };
  run(context: { cluster: RaftCluster }): Promise<void>;
  /** Goes on when the scenario is over, and its faults are repaired. */
  end?(cluster: RaftCluster, ending: Ending): Promise<void>;
}

/** Defines a test of the Raft lab: Raft servers whose service is the harness, with every step invariant watching. */
export function defineRaftTest(definition: RaftTestDefinition): LabTest {
  const { minimum } = definition;
  return {
    ...describeTest(definition),
    entry: RAFT_ENTRY,
    prepare(world) {
      const shape = definition.draw?.(world) ?? definition;
      const servers = world.variation.servers ?? shape.servers;
      const cluster = new RaftCluster(world, {
        servers,
        isReliable: !definition.isUnreliable,
        takesSnapshots: definition.takesSnapshots ?? false,
        isServiceSlow: shape.isServiceSlow ?? false,
        persists: !BEFORE_PERSISTENCE.includes(partOf(definition.name)),
      });
      cluster.log.mindsRepeats = definition.takesSnapshots === true || definition.property === applyOrder;
      cluster.log.skipsOldCommands = definition.takesSnapshots === true && world.variation.skipsOldCommands === true;
      return {
        async run() {
          await definition.run({ cluster });
          const installed = cluster.log.installedBy(...cluster.servers);
          const minimums = [
            { what: 'committed commands', least: minimum.commits ?? 0, count: cluster.log.lastIndex },
            { what: 'elected leaders', least: minimum.elections ?? 0, count: cluster.watch.elections },
            { what: 'crashes', least: minimum.crashes ?? 0, count: cluster.watch.crashes },
            {
              what: 'installed snapshots',
              least: minimum.snapshotsInstalled ?? 0,
              count: installed,
              ...(installed === 0 && { owedTo: logCompaction }),
            },
            ...faultMinimums(cluster.faults, minimum.faults),
          ];
          beyondCourse(world, 'further check', () => requireMinimum(minimums));
        },
        async end(ending) {
          const { lastIndex } = cluster.log;
          if (lastIndex > 0 && cluster.countApplied(lastIndex) < servers) {
            ending.stage('all servers are reconnected, and no new command is submitted');
            repair(cluster, [cluster]);
            await expectCaughtUp(cluster);
          }
          if (definition.end === undefined) return;
          repair(cluster, [cluster]);
          await definition.end(cluster, ending);
        },
        lag: () => (cluster.running.length === 0 ? undefined : lagOf(cluster)),
        // The other servers wait for the entries of one that is held up.
        heldUp: () =>
          [...cluster.service.held, ...(cluster.slowService?.held ?? [])].flatMap(({ spec }) =>
            cluster.servers.map((node) => ({ node, text: `the test has stopped the service of ${spec.name}` })),
          ),
        stats: () => ({
          peers: servers,
          commits: cluster.log.lastIndex,
          faults: cluster.faults.schedule,
        }),
      };
    },
  };
}
