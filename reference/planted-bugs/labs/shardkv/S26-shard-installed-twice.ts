import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S26: LabBug = {
  id: 'S26',
  name: 'shard-installed-twice',
  part: 'shardkv',
  bug: 'A server checks whether a shard is missing when the shard is offered, not when its entry is applied.',
  rule: 'a new leader has not applied all that its log holds: the shard may be in there, with writes behind it',
  scenario: 'shardkv/offered-to-new-leader',
  expected: ['acknowledged writes last', 'no stale reads'],
  patches: [
    {
      file: 'shardkv/shard-machine.ts',
      find: 'if (cargo.configNum !== this.config.num || !this.isAwaited(cargo.shard)) return;',
      replace: 'if (cargo.configNum !== this.config.num) return;',
    },
  ],
};
