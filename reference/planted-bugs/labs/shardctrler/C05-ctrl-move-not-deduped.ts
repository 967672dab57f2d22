import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C05: LabBug = {
  id: 'C05',
  name: 'ctrl-move-not-deduped',
  part: 'shardctrler',
  bug: 'Moves are executed again when they arrive again.',
  rule: 'each change makes one configuration',
  scenario: 'shardctrler/late-copies',
  expected: ['exactly once', 'exact placement'],
  patches: [
    {
      file: 'shardctrler/ctrler-machine.ts',
      find: 'if (this.hasApplied(change)) return;',
      replace: "if (change.op !== 'move' && this.hasApplied(change)) return;",
    },
    {
      file: 'shardctrler/server.ts',
      find: 'machine.hasApplied(command) ?',
      replace: "command.op !== 'move' && machine.hasApplied(command) ?",
    },
  ],
};
