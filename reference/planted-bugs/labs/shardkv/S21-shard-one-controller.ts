import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S21: LabBug = {
  id: 'S21',
  name: 'shard-one-controller',
  part: 'shardkv',
  bug: 'Servers ask one server of the controller only.',
  rule: 'any server may fail',
  scenario: 'shardkv/controller-faults',
  expected: ['progress'],
  patches: [
    {
      file: 'shardkv/server.ts',
      find: 'makeShardCtrlerClerk({ servers: env.ctrlers })',
      replace: 'makeShardCtrlerClerk({ servers: env.ctrlers.slice(0, 1) })',
    },
  ],
};
