import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C10: LabBug = {
  id: 'C10',
  name: 'ctrl-query-local',
  part: 'shardctrler',
  bug: 'Queries are answered from the leader’s own state.',
  rule: 'a server knows that it still leads only when a majority has said so since (lecture 7)',
  scenario: 'shardctrler/stale-leader',
  expected: ['linearizability of queries'],
  patches: [
    {
      file: 'shardctrler/server.ts',
      find: 'Query: (query: Query) => execute(query)',
      replace: "Query: (query: Query) => (replica.isLeader() ? machine.apply(query) : { err: 'ErrWrongLeader' })",
    },
  ],
};
