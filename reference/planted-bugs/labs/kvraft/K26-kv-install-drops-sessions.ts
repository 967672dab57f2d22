import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K26: LabBug = {
  id: 'K26',
  name: 'kv-install-drops-sessions',
  part: 'kvraft/snapshots',
  bug: 'A snapshot from the leader brings the data without the duplicate table.',
  rule: 'a snapshot replaces the whole state (Raft §7)',
  scenario: 'kvraft/snapshots/retry-after-install',
  expected: ['exactly once'],
  patches: [
    {
      file: 'rsm/replicated-state-machine.ts',
      find: '    this.machine.restore(snapshot);\n    this.lastApplied',
      replace:
        '    this.machine.restore(snapshot.replace(/"sessions":\\{[^}]*\\}/, \'"sessions":{}\'));\n    this.lastApplied',
    },
  ],
};
