import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const H09: LabBug = {
  id: 'H09',
  name: 'shards-plan-taken-over',
  part: 'shardkv1/concurrent',
  bug: 'If two controllers plan a configuration with the same number, the later plan replaces the first.',
  rule: 'one plan for each number: the first that is stored (sharding lab)',
  scenario: 'shardkv1/concurrent/concurrent-reliable',
  expected: ['acknowledged writes last', 'no stale reads', 'whole values', 'right errors', 'progress', 'changes end'],
  patches: [
    {
      file: 'shardkv1/controller.ts',
      find: 'if (planned.config !== undefined && planned.config.num >= config.num) return planned.config;\n      await configs.put(PLANNED, JSON.stringify(config), planned.version);',
      replace: 'await configs.put(PLANNED, JSON.stringify(config), planned.version);\n      return config;',
    },
  ],
};
