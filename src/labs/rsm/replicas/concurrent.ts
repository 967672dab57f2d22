import { defineRsmTest } from '../define-rsm-test.ts';
import { ownResult } from '../properties.ts';

const SUMS = 50;

export const concurrent = defineRsmTest({
  name: 'rsm/concurrent',
  title: 'Test concurrent submit: each concurrent request gets its own result',
  property: ownResult,
  minimum: { sums: SUMS },
  async run({ cluster }) {
    await Promise.all(Array.from({ length: SUMS }, () => cluster.submit()));
    await cluster.expectCount(SUMS);
  },
});
