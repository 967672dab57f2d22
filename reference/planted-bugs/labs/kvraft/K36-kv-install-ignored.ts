import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K36: LabBug = {
  id: 'K36',
  name: 'kv-install-ignored',
  part: 'kvraft/snapshots',
  bug: 'A snapshot that arrives on the apply channel is ignored.',
  rule: 'a follower that lags behind gets a snapshot in place of the entries (Raft §7)',
  scenario: 'kvraft/snapshots/retry-after-install',
  expected: ['exactly once', 'acknowledged writes last', 'no stale reads', 'linearizability'],
  patches: [
    {
      file: 'rsm/replicated-state-machine.ts',
      find: '    this.machine.restore(snapshot);\n    this.lastApplied = snapshotIndex;',
      replace: '    this.lastApplied = snapshotIndex;',
    },
  ],
};
