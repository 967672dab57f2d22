import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG14: LabBug = {
  id: 'GG14',
  name: 'own-write-unseen',
  part: 'txn/single-node',
  bug: 'Reads do not look at the writes of their own transaction.',
  rule: 'the steps of a transaction run in order (Gossip Glomers)',
  scenario: 'txn/single-node/one-client',
  expected: ['isolation'],
  patches: [{ file: 'glomers/txn.ts', find: 'own.get(key) ?? ', replace: '' }],
};
