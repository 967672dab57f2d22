import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K09: LabBug = {
  id: 'K09',
  name: 'kv-snap-not-loaded',
  part: 'kvraft/snapshots',
  bug: 'The snapshot on the disk is not restored at start.',
  rule: 'a snapshot takes the place of the log before it, and of the snapshot before it (Raft §7)',
  scenario: 'kvraft/snapshots/restart-after-trim',
  expected: ['acknowledged writes last'],
  patches: [
    {
      file: 'rsm/replicated-state-machine.ts',
      find: "if (snapshot !== '') this.machine.restore(snapshot);",
      replace: '',
    },
  ],
};
