import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C09: LabBug = {
  id: 'C09',
  name: 'ctrl-query-beyond',
  part: 'shardctrler',
  bug: 'A query for a configuration that does not exist yet is answered with configuration 0.',
  rule: 'such a query is for the latest configuration (shard controller lab)',
  scenario: 'shardctrler/historical-queries',
  expected: ['queries beyond the latest'],
  patches: [
    {
      file: 'shardctrler/ctrler-machine.ts',
      find: 'return this.configs[num] ?? this.latest();',
      replace: 'return num === -1 ? this.latest() : this.configs[num] ?? this.configs[0]!;',
    },
  ],
};
