import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K06: LabBug = {
  id: 'K06',
  name: 'kv-term-only',
  part: 'kvraft/service',
  bug: 'A waiting request compares the term, not the operation, when an entry is applied at its index.',
  rule: 'index and term name one entry (Raft §5.3, Log Matching)',
  scenario: 'kvraft/service/index-reuse',
  expected: [],
  control: 'entries with the same index and term are the same entry, so clients see no difference',
  patches: [
    {
      file: 'rsm/replicated-state-machine.ts',
      find: 'isItsOwn(waiter, command) ? result',
      replace: 'waiter.term === this.raft.getState().term ? result',
    },
  ],
};
