import type { World } from '../../harness/world.ts';
import { beyondCourse } from '../lab-test/checks.ts';
import type { Lab, Scenario } from '../lab-test/define-test.ts';
import type { FinalPhase } from '../lab-test/final-phase.ts';
import type { LabEntry } from '../lab-test/lab-entry.ts';
import { type Least, minimumsOf, requireMinimum } from '../lab-test/require-minimum.ts';
import { lagOf } from '../servers/lag.ts';
import type { OneServer } from './one-server.ts';
import { slownessOf } from './pace.ts';
import { expectConsensus, expectSnapshot } from './premises.ts';
import { type Reader, readWithoutMinorities, type Service } from './read-without-minorities.ts';
import type { AnyGroup, ServiceGroupOptions } from './service-group.ts';
import { expectSizes } from './sizes.ts';

export interface StoreScenario<Cluster> extends Scenario {
  minimum: Least<'operations'>;
  /** True if the course's test ignores results of operations, and has no checker. */
  isHistoryBeyondCourse?: boolean;
  /** True if clerks also write outside of the history, which then cannot judge what is read back. */
  isHistoryPartial?: boolean;
  run(context: { cluster: Cluster }): Promise<void>;
}

export interface ServiceScenario<Group> extends StoreScenario<Group> {
  /** Absent: three. */
  servers?: number;
  /** Absent: no snapshots. */
  maxRaftState?: number;
  /** Brings the test's situation about in the final phase, if the scenario has been too small for that. */
  ensurePremise?(cluster: Group, phase: FinalPhase): Promise<void>;
}

/** A few values of this length fill a log. */
const FILLER_CHARS = 500;

/** A key/value server on one machine. The whole history must be linearizable at the end of a test. */
export function oneServerLab<Cluster extends OneServer & Service>(
  entry: LabEntry,
  LabCluster: new (world: World, options: { isReliable: boolean }) => Cluster,
): Lab<StoreScenario<Cluster>> {
  return {
    entry,
    prepare(world, scenario) {
      const { isUnreliable = false } = scenario;
      const cluster = new LabCluster(world, { isReliable: !isUnreliable });
      const { expectLinearizable, requireWork } = checksOf(cluster, scenario);
      return {
        async run() {
          await scenario.run({ cluster });
          expectLinearizable();
          requireWork();
        },
        async end(phase) {
          if (scenario.isHistoryPartial) return;
          phase.stage('a new client reads the acknowledged writes');
          if (!world.network.isReliable)
            cluster.faults.inject({ kind: 'network-mode', isReliable: true, isReorderingReplies: false });
          const reader = cluster.clerk();
          for (const key of new Set(cluster.history.operations().map(({ input }) => input.key)))
            await cluster.soon(reader.get(key));
          cluster.expectLinearizable();
        },
        judge: expectLinearizable,
        stats: () => cluster.statsWith(1, cluster.history.completed),
      };
    },
  };
}

/**
 * A replicated key/value service. Whatever a test does, the whole history must be linearizable at its end, and the logs
 * trimmed.
 */
export function serviceLab<Group extends AnyGroup>(
  entry: LabEntry,
  makeGroup: new (world: World, options: ServiceGroupOptions) => Group,
): Lab<ServiceScenario<Group>> {
  return {
    entry,
    prepare(world, scenario) {
      const { maxRaftState = -1, isUnreliable = false } = scenario;
      const servers = world.variation.servers ?? scenario.servers ?? 3;
      const cluster = new makeGroup(world, { servers, isReliable: !isUnreliable, maxRaftState });
      const { expectLinearizable, requireWork } = checksOf(cluster, scenario);
      return {
        async run() {
          await scenario.run({ cluster });
          expectLinearizable();
          beyondCourse(world, 'further check', () => expectSizes(cluster));
          requireWork();
        },
        async end(phase) {
          await readWithoutMinorities(cluster, [cluster], phase);
          await scenario.ensurePremise?.(cluster, phase);
          let filler: Reader | undefined;
          let fillers = 0;
          await expectSnapshot(cluster, phase, () => {
            filler ??= cluster.clerk();
            return cluster.soon(cluster.create(filler, `padding ${++fillers}`, 'x'.repeat(FILLER_CHARS)));
          });
          await expectConsensus(cluster, phase);
          cluster.expectLinearizable();
        },
        judge: expectLinearizable,
        lag: () => slownessOf(cluster) ?? lagOf(cluster),
        stats: () => cluster.statsWith(servers, cluster.history.completed),
      };
    },
  };
}

function checksOf(cluster: OneServer | AnyGroup, { minimum, isHistoryBeyondCourse }: StoreScenario<never>) {
  const check = () => cluster.expectLinearizable();
  return {
    expectLinearizable: isHistoryBeyondCourse ? () => beyondCourse(cluster.world, 'further check', check) : check,
    requireWork: () => requireMinimum(minimumsOf(minimum, { operations: cluster.history.completed }, cluster.faults)),
  };
}
