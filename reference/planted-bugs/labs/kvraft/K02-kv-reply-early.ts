import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K02: LabBug = {
  id: 'K02',
  name: 'kv-reply-early',
  part: 'kvraft/service',
  bug: 'A put or append is acknowledged as soon as start() has returned.',
  rule: 'reply only after the operation has been committed and applied (Raft §8)',
  scenario: 'kvraft/service/one-partition',
  expected: ['commit before reply', 'no progress in a minority', 'acknowledged writes last'],
  patches: [
    {
      file: 'kvraft/server.ts',
      find: "(machine.hasApplied(write) ? { err: 'OK' } : execute(write)),",
      replace:
        "{ if (!replica.isLeader()) return { err: 'ErrWrongLeader' }; void execute(write); return { err: 'OK' }; },",
    },
  ],
};
