import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const H04: LabBug = {
  id: 'H04',
  name: 'shards-change-not-planned',
  part: 'shardkv1/recovery',
  bug: 'A controller moves shards before it has stored the new configuration.',
  rule: 'a new controller finishes the change that another has begun (sharding lab)',
  scenario: 'shardkv1/recovery/recover-ctrler',
  expected: ['changes are made'],
  patches: [
    {
      file: 'shardkv1/controller.ts',
      find: 'const planned = await plan(config);',
      replace: 'const planned = plan === undefined ? current.config! : config;',
    },
  ],
};
