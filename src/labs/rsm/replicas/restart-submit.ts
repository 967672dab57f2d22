import { defineRsmTest } from '../define-rsm-test.ts';
import { replicasAgree } from '../properties.ts';

const REQUESTS = 100;
const UNDER_WAY_MS = 20;

export const restartSubmit = defineRsmTest({
  name: 'rsm/restart-submit',
  title: 'Test Restart and submit: requests succeed after all servers restart',
  property: replicasAgree,
  faults: ['all servers restarted, then restarted again while a hundred requests are in progress'],
  minimum: { sums: REQUESTS + 2, faults: { restart: 6 } },
  async run({ cluster }) {
    for (let sum = 0; sum < REQUESTS; sum++) await cluster.submit();
    await cluster.expectCount(REQUESTS);
    cluster.restartAll();
    await cluster.submit();
    await cluster.expectCount(REQUESTS + 1);

    const leader = await cluster.electedLeader();
    const waiting = cluster.submitManyAt(leader, REQUESTS, 'null');
    await cluster.elapse(UNDER_WAY_MS);
    cluster.crashAll();
    await waiting;
    cluster.restartAll();
    await cluster.submit();
    await cluster.expectCount(REQUESTS + 2);
  },
});
