import { readWithoutMinorities } from '../../testkit/key-value/read-without-minorities.ts';
import { withFurtherChecks } from '../../testkit/lab-test/checks.ts';
import type { Lab, Scenario } from '../../testkit/lab-test/define-test.ts';
import type { FinalPhase } from '../../testkit/lab-test/final-phase.ts';
import { type Least, minimumsOf, requireMinimum } from '../../testkit/lab-test/require-minimum.ts';
import { Shardkv1Cluster } from './cluster.ts';
import { controllerFailure, groupShutdown } from './contract.ts';
import type { Controller } from './controller.ts';
import { SHARDKV1_ENTRY } from './entry.ts';

export interface Shardkv1Scenario extends Scenario {
  /** Absent: no snapshots. */
  maxRaftState?: number;
  /** The number of groups that the test may use. */
  groups: number;
  minimum?: Least<'operations'>;
  /** Group 1 runs and has all shards; the controller has stored the first configuration. */
  run(context: { cluster: Shardkv1Cluster; controller: Controller }): Promise<void>;
  /** Finishes a change that the scenario may have left unfinished, before the final phase reads all keys. */
  settle?(cluster: Shardkv1Cluster, phase: FinalPhase): Promise<void>;
  /** Reads back what is not a key. */
  end?(cluster: Shardkv1Cluster, phase: FinalPhase): Promise<void>;
}

/** Shard groups. Whatever a test does, the whole history must be linearizable at its end. */
export const SHARDKV1: Lab<Shardkv1Scenario> = {
  entry: SHARDKV1_ENTRY,
  // Its longest test has many groups, whose polling can take 6 million events.
  limits: { events: 60_000_000 },
  progressUnder: { outage: groupShutdown, pause: controllerFailure },
  prepare(world, scenario) {
    const { maxRaftState = -1, isUnreliable = false, groups, minimum = {} } = scenario;
    const cluster = new Shardkv1Cluster(world, { maxRaftState, isReliable: !isUnreliable, groups });
    return {
      async run() {
        await scenario.run({ cluster, controller: await cluster.firstController() });
        cluster.expectLinearizable();
        requireMinimum(minimumsOf(minimum, { operations: cluster.history.completed }, cluster.faults));
      },
      async end(phase) {
        if (scenario.settle !== undefined) await scenario.settle(cluster, phase);
        await readWithoutMinorities(cluster, [...cluster.groups.values()], phase);
        cluster.expectMovedShards();
        await scenario.end?.(cluster, phase);
      },
      ...cluster.observed,
    };
  },
};

/** For the course's tests, whose scenario alone gives the course's verdict. */
export const SHARDKV1_COURSE = withFurtherChecks(SHARDKV1);
