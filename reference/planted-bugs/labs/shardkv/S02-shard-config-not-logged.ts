import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S02: LabBug = {
  id: 'S02',
  name: 'shard-config-not-logged',
  part: 'shardkv',
  bug: 'The leader changes to a configuration without its followers: the change is not in the log.',
  rule: 'all replicas of a group change hands at the same point of the log (sharding lab)',
  scenario: 'shardkv/leader-change-after-config',
  expected: ['no stale reads', 'acknowledged writes last', 'progress'],
  patches: [
    {
      file: 'shardkv/reconfiguration.ts',
      find: "await this.replica.submit({ ...this.ids.next(), op: 'adopt', config });",
      replace: "this.machine.apply({ ...this.ids.next(), op: 'adopt', config });",
    },
  ],
};
