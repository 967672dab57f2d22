import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG09: LabBug = {
  id: 'GG09',
  name: 'no-batches',
  part: 'broadcast/frugal',
  bug: 'Every value has a message of its own.',
  rule: 'the messages per operation stay below the target (Gossip Glomers)',
  scenario: 'broadcast/frugal/targets',
  expected: ['efficient broadcast'],
  patches: [
    {
      file: 'glomers/gossip.ts',
      find: 'setTimeout(() => deliver(to), BATCH_MS)',
      replace: 'queueMicrotask(() => deliver(to))',
    },
  ],
};
