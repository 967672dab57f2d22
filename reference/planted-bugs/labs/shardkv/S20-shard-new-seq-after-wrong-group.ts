import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S20: LabBug = {
  id: 'S20',
  name: 'shard-new-seq-after-wrong-group',
  part: 'shardkv',
  bug: 'The clerk takes a new number when it asks another group.',
  rule: 'all attempts at one operation carry one number',
  scenario: 'shardkv/retry-at-new-owner',
  expected: ['exactly once'],
  patches: [
    {
      file: 'shardkv/clerk.ts',
      find: '      const reply = await askOwner(config, method, args);',
      replace: '      args = { ...args, seq: ++n };\n      const reply = await askOwner(config, method, args);',
    },
    {
      file: 'shardkv/clerk.ts',
      find: '  let config: Config | undefined;',
      replace: '  let config: Config | undefined; let n = 0;',
    },
  ],
};
