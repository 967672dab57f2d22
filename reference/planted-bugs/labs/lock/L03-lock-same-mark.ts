import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const L03: LabBug = {
  id: 'L03',
  name: 'lock-same-mark',
  part: 'kvsrv',
  bug: 'Clients mark the lock with the time at which they started.',
  rule: 'every client has a mark that no other has (key/value server lab)',
  scenario: 'kvsrv/many-clients-reliable',
  expected: ['mutual exclusion'],
  patches: [
    {
      file: 'lock/lock.ts',
      find: 'Math.random().toString(36).slice(2)',
      replace: 'String(Date.now())',
    },
  ],
};
