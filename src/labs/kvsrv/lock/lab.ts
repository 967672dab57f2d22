import { withFurtherChecks } from '../../../testkit/lab-test/checks.ts';
import type { Lab, Scenario } from '../../../testkit/lab-test/define-test.ts';
import { type Least, minimumsOf, requireMinimum } from '../../../testkit/lab-test/require-minimum.ts';
import { LOCK_ENTRY } from '../entry.ts';
import { LockCluster } from './lock-cluster.ts';

export interface LockScenario extends Scenario {
  minimum: Least<'uses'>;
  run(context: { cluster: LockCluster }): Promise<void>;
}

/** The lock. Whatever a test does, no two clients may hold it. */
export const LOCK: Lab<LockScenario> = {
  entry: LOCK_ENTRY,
  prepare(world, scenario) {
    const { isUnreliable = false, minimum } = scenario;
    const cluster = new LockCluster(world, { isReliable: !isUnreliable });
    return {
      async run() {
        await scenario.run({ cluster });
        requireMinimum(minimumsOf(minimum, { uses: cluster.uses.completed }, cluster.faults));
      },
      async end(phase) {
        phase.stage('two new clients take a lock, one after the other');
        if (!world.network.isReliable)
          cluster.faults.inject({ kind: 'network-mode', isReliable: true, isReorderingReplies: false });
        for (const client of [cluster.newClient(), cluster.newClient()])
          await cluster.soon(cluster.takeOnce(client, 'l'));
      },
      stats: () => cluster.statsWith(1, cluster.uses.completed),
    };
  },
};

/** For the course's tests, whose scenario alone gives the course's verdict. */
export const LOCK_COURSE = withFurtherChecks(LOCK);
