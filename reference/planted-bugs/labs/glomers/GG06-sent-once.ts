import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG06: LabBug = {
  id: 'GG06',
  name: 'sent-once',
  part: 'broadcast/fault-tolerant',
  bug: 'A message to another node is sent only once.',
  rule: 'a message reaches every node after a partition (Gossip Glomers)',
  scenario: 'broadcast/fault-tolerant/long-partition',
  expected: ['eventual delivery'],
  patches: [{ file: 'glomers/gossip.ts', find: 'if (reply !== undefined) return;', replace: 'return;' }],
};
