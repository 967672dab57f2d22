import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG07: LabBug = {
  id: 'GG07',
  name: 'gives-up',
  part: 'broadcast/fault-tolerant',
  bug: 'A node gives up after ten attempts.',
  rule: 'a message reaches every node after a partition of any length (Gossip Glomers)',
  scenario: 'broadcast/fault-tolerant/long-partition',
  expected: ['eventual delivery'],
  patches: [{ file: 'glomers/gossip.ts', find: 'for (;;)', replace: 'for (let left = 10; left > 0; left--)' }],
};
