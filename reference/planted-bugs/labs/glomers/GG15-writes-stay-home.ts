import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG15: LabBug = {
  id: 'GG15',
  name: 'writes-stay-home',
  part: 'txn/read-uncommitted',
  bug: 'Writes never leave their node.',
  rule: 'writes are replicated to all nodes (Gossip Glomers)',
  scenario: 'txn/read-uncommitted/replication',
  expected: ['eventual delivery'],
  patches: [{ file: 'glomers/txn.ts', find: '  if (own.size > 0) spread(commit);\n', replace: '' }],
};
