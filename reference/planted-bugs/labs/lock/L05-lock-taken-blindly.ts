import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const L05: LabBug = {
  id: 'L05',
  name: 'lock-taken-blindly',
  part: 'kvsrv',
  bug: 'A client reads the version again before it takes the lock, but does not check whether the lock is still free.',
  rule: 'the put names the version at which the lock was seen free (key/value server lab)',
  scenario: 'kvsrv/many-clients-reliable',
  expected: ['mutual exclusion'],
  patches: [
    {
      file: 'lock/lock.ts',
      find: "(await clerk.put(name, me, version)) === 'OK'",
      replace: "(await clerk.put(name, me, (await clerk.get(name)).version)) === 'OK'",
    },
  ],
};
