import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K32: LabBug = {
  id: 'K32',
  name: 'kv-sessions-expire',
  part: 'kvraft/service',
  bug: 'A client that has been quiet for ten seconds is forgotten.',
  rule: 'a client may try again at any time, and its operation takes effect once (Raft §8)',
  scenario: 'kvraft/service/late-retry',
  expected: ['exactly once'],
  patches: [
    {
      file: 'rsm/session-table.ts',
      find: '  private readonly latest: Map<string, number>;\n',
      replace:
        '  private readonly latest: Map<string, number>;\n  private readonly lastMs = new Map<string, number>();\n',
    },
    {
      file: 'rsm/session-table.ts',
      find: '    this.latest.set(write.clientId, write.seq);\n',
      replace:
        '    this.latest.set(write.clientId, write.seq);\n    this.lastMs.set(write.clientId, Date.now());\n    for (const [id, ms] of this.lastMs) if (Date.now() - ms > 10_000) this.latest.delete(id);\n',
    },
  ],
};
