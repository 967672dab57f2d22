import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const A07: LabBug = {
  id: 'A07',
  name: 'rsm-started-is-done',
  part: 'rsm',
  bug: 'A submission returns when Raft has taken its entry, with a result computed at once.',
  rule: 'doOp is called when the entry has been committed (replicated state machine lab)',
  scenario: 'rsm/leader-partition',
  expected: ['every submission has its own result', 'replicas agree'],
  patches: [
    {
      file: 'rsm.ts',
      find: 'const result = await replica.submit({ ...ids.next(), request });',
      replace:
        'const { isLeader } = replica.raft.getState();\n      void replica.submit({ ...ids.next(), request });\n      const result = isLeader ? { value: Number(machine.snapshot()) + 1 } : undefined;',
    },
  ],
};
