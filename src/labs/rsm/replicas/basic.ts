import { defineRsmTest } from '../define-rsm-test.ts';
import { replicasAgree } from '../properties.ts';

const SUMS = 10;

export const basic = defineRsmTest({
  name: 'rsm/basic',
  title: 'Test RSM basic: all replicas execute every submitted operation',
  property: replicasAgree,
  minimum: { sums: SUMS },
  async run({ cluster }) {
    for (let sum = 1; sum <= SUMS; sum++) {
      await cluster.submit();
      await cluster.expectCount(sum);
    }
  },
});
