import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R30: LabBug = {
  id: 'R30',
  name: 'apply-under-lock',
  part: 'raft/snapshots',
  bug: 'The server holds the lock that snapshot() needs while it applies a message.',
  rule: 'Raft lab: do not hold a lock while sending on applyCh',
  scenario: 'raft/snapshots/snapshot-basic',
  expected: ['agreement', 'apply order', 'log compaction', 'snapshot delivery'],
  patches: [
    {
      file: 'raft.ts',
      find: 'function snapshot(server: Server, index: number, data: string): void {',
      replace:
        'async function snapshot(server: Server, index: number, data: string): Promise<void> {\n  while (server.isApplying) await new Promise((resolve) => setTimeout(resolve, 1));',
    },
    {
      file: 'raft/apply.ts',
      find: 'await server.env.apply(msg);',
      replace: '{\n    await server.env.apply(msg);\n  }',
    },
  ],
};
