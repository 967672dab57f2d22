import { expectSnapshot } from '../../testkit/key-value/premises.ts';
import { withFurtherChecks } from '../../testkit/lab-test/checks.ts';
import type { Lab, Scenario } from '../../testkit/lab-test/define-test.ts';
import { type Least, minimumsOf, requireMinimum } from '../../testkit/lab-test/require-minimum.ts';
import { askWithoutMinorities } from '../../testkit/servers/without-minorities.ts';
import { RsmCluster } from './cluster.ts';
import { RSM_ENTRY } from './entry.ts';

export interface RsmScenario extends Scenario {
  /** Absent: three, as in the course. */
  servers?: number;
  /** Absent: no snapshots. */
  maxRaftState?: number;
  minimum: Least<'sums'>;
  run(context: { cluster: RsmCluster }): Promise<void>;
}

/** The replicated state machine. Its requests add one to a counter, and their sums must make sense. */
export const RSM: Lab<RsmScenario> = {
  entry: RSM_ENTRY,
  prepare(world, scenario) {
    const { maxRaftState = -1, isUnreliable = false, minimum } = scenario;
    const servers = world.variation.servers ?? scenario.servers ?? 3;
    world.network.isReliable = !isUnreliable;
    const cluster = new RsmCluster(world, { servers, maxRaftState });
    return {
      async run() {
        await scenario.run({ cluster });
        cluster.submissions.check();
        requireMinimum(minimumsOf(minimum, { sums: cluster.submissions.succeeded }, cluster.faults));
      },
      async end(phase) {
        // The next sum shows whether the servers have all earlier requests.
        await askWithoutMinorities(cluster, phase, {
          groups: [cluster],
          questions: ['inc' as const],
          ask: (request, present) => cluster.submit(request, present),
        });
        await expectSnapshot(cluster, phase, () => cluster.submit());
        cluster.submissions.check();
      },
      ...cluster.observed,
    };
  },
};

/** For the course's tests, whose scenario alone gives the course's verdict. */
export const RSM_COURSE = withFurtherChecks(RSM);
