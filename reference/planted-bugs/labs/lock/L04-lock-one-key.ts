import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const L04: LabBug = {
  id: 'L04',
  name: 'lock-one-key',
  part: 'kvsrv',
  bug: 'All locks are the same key.',
  rule: 'locks with different names are different locks (key/value server lab)',
  scenario: 'kvsrv/reliable-nested',
  expected: ['a free lock is taken'],
  patches: [
    {
      file: 'lock/lock.ts',
      find: 'export function makeLock({ clerk, name }: LockEnv): Lock {',
      replace: "export function makeLock({ clerk }: LockEnv): Lock {\n  const name = 'lock';",
    },
  ],
};
