import type { World } from '../../harness/world.ts';
import type { Lab, Scenario } from '../../testkit/lab-test/define-test.ts';
import type { FinalPhase } from '../../testkit/lab-test/final-phase.ts';
import { type Least, minimumsOf, requireMinimum } from '../../testkit/lab-test/require-minimum.ts';
import { askWithoutMinorities } from '../../testkit/servers/without-minorities.ts';
import { Admin } from './admin.ts';
import { CtrlerCluster } from './cluster.ts';
import { expectGroups } from './config-rules.ts';
import { immutableHistory } from './contract.ts';
import { SHARDCTRLER_ENTRY } from './entry.ts';
import { Tester } from './originals/tester.ts';

const SERVERS = 3;

interface Administered {
  cluster: CtrlerCluster;
  admin: Admin;
  phase: FinalPhase;
}

export interface ShardCtrlerScenario extends Scenario {
  minimum?: Least<'configs'>;
  /** Must every join and leave move as few shards as possible? */
  countsMoves?: boolean;
  run(context: Administered): Promise<void>;
}

export interface CourseScenario extends Omit<ShardCtrlerScenario, 'run'> {
  run(context: { tester: Tester; year: number | undefined }): Promise<void>;
  /** The number of the section's last joins and leaves whose configurations the final phase checks. */
  reviews?: number;
  /** Tries the section's subject once more, where the course's tester checks too little of it. */
  goOn?(context: Administered): Promise<void>;
}

/** Three servers, and an administrator who has seen configuration 0. Every configuration must be the same at the end. */
export const SHARDCTRLER: Lab<ShardCtrlerScenario> = {
  entry: SHARDCTRLER_ENTRY,
  prepare(world, scenario) {
    const { admin, administer, end, observed } = prepareGroup(world, scenario);
    return {
      ...observed,
      async run(phase) {
        await admin.start();
        await administer(scenario.run, phase);
      },
      end,
    };
  },
};

/** For the sections of the course's tests, which check less than an administrator does. */
export const SHARDCTRLER_COURSE: Lab<CourseScenario> = {
  entry: SHARDCTRLER_ENTRY,
  prepare(world, scenario) {
    const { admin, tester, administer, end, observed } = prepareGroup(world, scenario);
    return {
      ...observed,
      run: async () => scenario.run({ tester, year: world.variation.year }),
      async end(phase) {
        phase.stage('the test checks the configurations more closely than the course’s tester does');
        await admin.takeOver(tester.groups, scenario.reviews);
        await administer(async (context) => scenario.goOn?.(context), phase);
        await end(phase);
      },
    };
  },
};

function prepareGroup(world: World, scenario: Omit<ShardCtrlerScenario, 'run'>) {
  const cluster = new CtrlerCluster(world, SERVERS);
  const admin = new Admin(cluster.clerk(), scenario.countsMoves);
  world.network.isReliable = !scenario.isUnreliable;
  const tester = new Tester(cluster, admin.clerk);
  const administer = async (change: ShardCtrlerScenario['run'], phase: FinalPhase) => {
    await change({ cluster, admin, phase });
    await admin.reread(immutableHistory);
    requireMinimum(minimumsOf(scenario.minimum ?? {}, { configs: admin.history.length - 1 }, cluster.faults));
  };
  const end = async (phase: FinalPhase) => {
    const clerk = cluster.clerk();
    await askWithoutMinorities(cluster, phase, {
      groups: [cluster],
      client: clerk.node,
      questions: admin.history,
      // Replicas that place the shards differently lose points in the tests of that property only.
      ask: async ({ num, groups }) => expectGroups(await clerk.query(num), groups, world),
    });
  };
  const observed = cluster.observed(() => tester.changes + Math.max(0, admin.history.length - 1));
  return { admin, tester, administer, end, observed };
}
