import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C11: LabBug = {
  id: 'C11',
  name: 'ctrl-history-anywhere',
  part: 'shardctrler',
  bug: 'Queries by number are answered by any server from its own state.',
  rule: 'a follower may lack the configuration',
  scenario: 'shardctrler/historical-queries',
  expected: ['immutable history'],
  patches: [
    {
      file: 'shardctrler/server.ts',
      find: 'Query: (query: Query) => execute(query)',
      replace: 'Query: (query: Query) => (query.num >= 0 ? machine.apply(query) : execute(query))',
    },
  ],
};
