import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG16: LabBug = {
  id: 'GG16',
  name: 'first-write-stays',
  part: 'txn/read-committed',
  bug: 'Of two writes of a key in one transaction, others see the first.',
  rule: 'nobody reads an intermediate write (Adya 1999, G1b)',
  scenario: 'txn/read-committed/replication',
  expected: ['isolation'],
  patches: [
    {
      file: 'glomers/txn.ts',
      find: 'writes: [...own]',
      replace: "writes: txn.filter(([kind]) => kind === 'w').map((step) => step.slice(1))",
    },
  ],
};
