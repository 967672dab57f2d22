import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S18: LabBug = {
  id: 'S18',
  name: 'shard-refusal-is-taken',
  part: 'shardkv',
  bug: 'Any answer of the new owner counts as a confirmation.',
  rule: 'only a committed copy is safe',
  scenario: 'shardkv/config-burst',
  expected: ['progress', 'acknowledged writes last'],
  patches: [
    {
      file: 'shardkv/handover.ts',
      find: "return reply?.err === 'OK';",
      replace: 'return reply !== undefined;',
    },
  ],
};
