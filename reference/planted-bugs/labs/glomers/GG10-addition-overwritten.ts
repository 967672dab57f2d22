import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG10: LabBug = {
  id: 'GG10',
  name: 'addition-overwritten',
  part: 'counter',
  bug: 'An addition reads the sum, and writes the new one without a check.',
  rule: 'additions at the same time all count (Gossip Glomers)',
  scenario: 'counter/rush',
  expected: ['counter converges'],
  patches: [
    {
      file: 'glomers/counter.ts',
      find: 'await sum.update((value) => value + delta);',
      replace: "await call('seq-kv', { type: 'write', key: 'sum', value: (await sum.read()) + delta });",
    },
  ],
};
