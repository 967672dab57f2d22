import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K28: LabBug = {
  id: 'K28',
  name: 'kv-incremental-snapshot',
  part: 'kvraft/snapshots',
  bug: 'A snapshot holds only what has changed since the one before.',
  rule: 'a snapshot takes the place of the log before it, and of the snapshot before it (Raft §7)',
  scenario: 'kvraft/snapshots/retry-after-restore',
  expected: ['acknowledged writes last'],
  patches: [
    {
      file: 'kvraft/kv-store.ts',
      find: '    return { data: Object.fromEntries(this.data), sessions',
      replace:
        '    const data = Object.fromEntries([...this.data].filter(([k]) => this.dirty.has(k))); this.dirty.clear();\n    return { data, sessions',
    },
    {
      file: 'kvraft/kv-store.ts',
      find: '    this.sessions.record(write);',
      replace: '    this.sessions.record(write); this.dirty.add(write.key);',
    },
    {
      file: 'kvraft/kv-store.ts',
      find: '  private readonly sessions: SessionTable;',
      replace: '  private readonly sessions: SessionTable; private readonly dirty = new Set<string>();',
    },
  ],
};
