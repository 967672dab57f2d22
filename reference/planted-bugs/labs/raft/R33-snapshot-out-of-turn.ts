import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R33: LabBug = {
  id: 'R33',
  name: 'snapshot-out-of-turn',
  part: 'raft/snapshots',
  bug: 'The snapshot is applied by a separate task, so later entries may be applied before it.',
  rule: 'Raft lab: snapshots and entries reach applyCh in the order of their indexes',
  scenario: 'raft/snapshots/snapshot-in-turn',
  expected: ['apply order', 'snapshot delivery'],
  patches: [
    {
      file: 'raft/apply.ts',
      find: '  if (server.pendingSnapshot !== null) return takeSnapshot(server);\n',
      replace:
        '  if (server.pendingSnapshot !== null) {\n    const msg = takeSnapshot(server);\n    if (msg !== null) setTimeout(() => void server.env.apply(msg), 20);\n  }\n',
    },
  ],
};
