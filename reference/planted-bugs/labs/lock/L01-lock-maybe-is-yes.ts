import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const L01: LabBug = {
  id: 'L01',
  name: 'lock-maybe-is-yes',
  part: 'kvsrv',
  bug: 'After ErrMaybe, a client believes that it has the lock.',
  rule: 'after ErrMaybe only the value of the key says who holds the lock (key/value server lab)',
  scenario: 'kvsrv/many-clients-unreliable',
  expected: ['mutual exclusion'],
  patches: [
    {
      file: 'lock/lock.ts',
      find: "(await clerk.put(name, me, version)) === 'OK'",
      replace: "['OK', 'ErrMaybe'].includes(await clerk.put(name, me, version))",
    },
  ],
};
