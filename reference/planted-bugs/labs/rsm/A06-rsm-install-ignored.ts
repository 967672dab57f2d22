import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const A06: LabBug = {
  id: 'A06',
  name: 'rsm-install-ignored',
  part: 'kvraft1/snapshots',
  bug: 'A snapshot from the leader ends the submissions that it covers, but does not become the state.',
  rule: 'the state is replaced by that of the snapshot (Raft §7)',
  scenario: 'kvraft1/snapshots/overtaken-by-snapshot',
  expected: ['replicas agree'],
  patches: [
    {
      file: 'rsm/replicated-state-machine.ts',
      find: 'this.machine.restore(snapshot);\n    this.lastApplied = snapshotIndex;',
      replace: 'void snapshot;\n    this.lastApplied = snapshotIndex;',
    },
  ],
};
