import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const A05: LabBug = {
  id: 'A05',
  name: 'rsm-snapshot-not-restored',
  part: 'kvraft1/snapshots',
  bug: 'After a restart the state is empty: the snapshot is not restored.',
  rule: 'the snapshot is the state before the first entry in the log (replicated state machine lab)',
  scenario: 'kvraft1/snapshots/snapshot',
  expected: ['acknowledged writes last', 'replicas agree', 'every submission has its own result'],
  patches: [
    {
      file: 'rsm/replicated-state-machine.ts',
      find: "if (snapshot !== '') this.machine.restore(snapshot);",
      replace: 'void snapshot;',
    },
  ],
};
