import { durableWrites } from '../../key-value/properties.ts';
import type { RsmCluster } from '../cluster.ts';
import { defineRsmTest } from '../define-rsm-test.ts';

const SUBMISSIONS = 100;
const ROUNDS = 5;
/** Some requests are done when the servers end, some are on their way. */
const UNDER_WAY_MS = [1, 20] as const;

export const shutdown = defineRsmTest({
  name: 'rsm/shutdown',
  title: 'Test Shutdown: acknowledged requests survive a crash of all servers',
  property: durableWrites,
  faults: ['all servers crashed while a hundred requests are in progress'],
  minimum: { sums: 2 * ROUNDS, faults: { crash: 3 * ROUNDS } },
  run: ({ cluster }) => crashUnderLoad(cluster),
});

/** All servers crash again and again while requests are in progress. */
export async function crashUnderLoad(cluster: RsmCluster): Promise<void> {
  for (let round = 0; round < ROUNDS; round++) {
    await cluster.submit();
    const leader = await cluster.electedLeader();
    const waiting = cluster.submitManyAt(leader, SUBMISSIONS);
    await cluster.elapse(cluster.random.between(...UNDER_WAY_MS));
    cluster.crashAll();
    await waiting;
    cluster.restartAll();
    // The sum shows whether everything is there that was called done.
    await cluster.submit();
    cluster.submissions.check();
  }
}
