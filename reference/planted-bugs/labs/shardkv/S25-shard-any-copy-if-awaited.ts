import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S25: LabBug = {
  id: 'S25',
  name: 'shard-any-copy-if-awaited',
  part: 'shardkv',
  bug: 'A group that waits for a shard accepts any copy of it, even one from an earlier configuration.',
  rule: 'the copy of an earlier configuration lacks what was written since',
  scenario: 'shardkv/outdated-copy',
  expected: ['acknowledged writes last', 'no stale reads', 'exactly once'],
  patches: [
    {
      file: 'shardkv/shard-machine.ts',
      find: 'if (cargo.configNum !== this.config.num || !this.isAwaited(cargo.shard)) return;',
      replace: 'if (!this.isAwaited(cargo.shard)) return;',
    },
    {
      file: 'shardkv/handover.ts',
      find: 'if (this.machine.hasReceived(cargo))',
      replace: 'if (this.machine.configNum >= cargo.configNum && !this.machine.isAwaited(cargo.shard))',
    },
  ],
};
