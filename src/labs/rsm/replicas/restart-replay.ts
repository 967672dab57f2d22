import { defineRsmTest } from '../define-rsm-test.ts';
import { replicasAgree } from '../properties.ts';

const SUMS = 100;

export const restartReplay = defineRsmTest({
  name: 'rsm/restart-replay',
  title: 'Test Restart: restarted servers rebuild their state from the log',
  property: replicasAgree,
  faults: ['all servers crashed and restarted'],
  minimum: { sums: SUMS + 1, faults: { crash: 3, restart: 3 } },
  async run({ cluster }) {
    for (let sum = 0; sum < SUMS; sum++) await cluster.submit();
    await cluster.expectCount(SUMS);
    cluster.crashAll();
    cluster.restartAll();
    await cluster.submit();
    await cluster.expectCount(SUMS + 1);
  },
});
