import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S27: LabBug = {
  id: 'S27',
  name: 'shard-config-again',
  part: 'shardkv',
  bug: 'The number of a configuration is checked when the leader logs it, not when it is applied.',
  rule: 'a new leader has not applied all that its log holds: later configurations may be in there already',
  scenario: 'shardkv/config-again',
  expected: ['acknowledged writes last', 'no stale reads', 'progress', 'exactly once'],
  patches: [
    {
      file: 'shardkv/shard-machine.ts',
      find: '    if (!this.canAdopt(config)) return;\n',
      replace: '    if (config.num === this.config.num) return;\n',
    },
  ],
};
