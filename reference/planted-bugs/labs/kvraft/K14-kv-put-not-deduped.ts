import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K14: LabBug = {
  id: 'K14',
  name: 'kv-put-not-deduped',
  part: 'kvraft/service',
  bug: 'Puts are executed again when they arrive again.',
  rule: 'a late copy of a put would undo what others have written since',
  scenario: 'kvraft/service/late-copies',
  expected: ['exactly once', 'acknowledged writes last', 'no stale reads', 'linearizability'],
  patches: [
    {
      file: 'kvraft/kv-store.ts',
      find: '    if (this.hasApplied(write)) return;',
      replace: "    if (write.op === 'append' && this.hasApplied(write)) return;",
    },
    {
      file: 'kvraft/server.ts',
      find: 'machine.hasApplied(write) ?',
      replace: "write.op === 'append' && machine.hasApplied(write) ?",
    },
  ],
};
