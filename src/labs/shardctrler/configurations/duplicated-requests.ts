import { changeConcurrently } from '../change-concurrently.ts';
import { defineShardCtrlerTest } from '../define-shardctrler-test.ts';
import { exactlyOnce } from '../properties.ts';

export const duplicatedRequests = defineShardCtrlerTest({
  name: 'shardctrler/duplicated-requests',
  title: 'a duplicated clerk request takes effect once, even if it arrives after later ones',
  property: exactlyOnce,
  isExtra: true,
  faults: ['clerks’ requests delivered again, up to 100 ms later'],
  minimum: { configs: 60, faults: { 'link-quality': 4 } },
  async run({ cluster, admin }) {
    const outcome = await changeConcurrently(cluster, {
      clerks: 4,
      rounds: 8,
      onClerk({ node }, i) {
        // Some copies arrive before the first is committed, the others after the next request.
        const duplicateDelayMs = i % 2 === 0 ? ([0, 3] as const) : ([10, 100] as const);
        cluster.changeLinks({ duplicateProbability: 0.7, duplicateDelayMs }, [node]);
      },
    });
    // The last copies are still on their way.
    await cluster.elapse(200);
    await admin.review(outcome.changes, outcome.staying);
  },
});
