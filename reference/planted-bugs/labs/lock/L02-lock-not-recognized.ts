import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const L02: LabBug = {
  id: 'L02',
  name: 'lock-not-recognized',
  part: 'kvsrv',
  bug: 'A client does not recognize its own mark, and waits for itself.',
  rule: 'a put that said ErrMaybe may have taken the lock (key/value server lab)',
  scenario: 'kvsrv/lock-lost-replies',
  expected: ['a free lock is taken'],
  patches: [
    {
      file: 'lock/lock.ts',
      find: '        if (value === me) return;\n        const isFree',
      replace: '        const isFree',
    },
  ],
};
