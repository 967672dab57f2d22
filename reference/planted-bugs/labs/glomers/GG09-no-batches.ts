import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG09: LabBug = {
  id: 'GG09',
  name: 'no-batches',
  part: 'broadcast/frugal',
  bug: 'Every value has a message of its own.',
  rule: 'the messages per operation stay below the target (Gossip Glomers)',
  scenario: 'broadcast/frugal/targets',
  expected: ['efficient broadcast'],
  hint: 'send several values in one message, and let each value reach a node by only one path',
  patches: [
    {
      file: 'glomers/gossip.ts',
      find: 'setTimeout(() => deliver(to), BATCH_MS)',
      replace: 'queueMicrotask(() => deliver(to))',
    },
  ],
};
