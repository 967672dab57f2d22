import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K01: LabBug = {
  id: 'K01',
  name: 'kv-get-local',
  part: 'kvraft/service',
  bug: 'A get is answered from the leader’s own map.',
  rule: 'a server knows that it still leads only when a majority has said so since (lecture 7)',
  scenario: 'kvraft/service/stale-read',
  expected: ['no stale reads'],
  patches: [
    {
      file: 'kvraft/server.ts',
      find: 'Get: (read: Read) => execute(read),',
      replace: "Get: (read: Read) => (replica.isLeader() ? machine.apply(read) : { err: 'ErrWrongLeader' }),",
    },
  ],
};
