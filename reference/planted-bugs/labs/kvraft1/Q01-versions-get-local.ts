import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const Q01: LabBug = {
  id: 'Q01',
  name: 'versions-get-local',
  part: 'kvraft1/service',
  bug: 'A leader answers gets from its own store.',
  rule: 'a server knows that it still leads only when a majority has said so since (lecture 7)',
  scenario: 'kvraft1/service/stale-read',
  expected: ['no stale reads'],
  patches: [
    {
      file: 'kvraft1/server.ts',
      find: "Get: ({ key }: Get) => execute({ op: 'get', key }),",
      replace:
        "Get: ({ key }: Get) => (rsm.raft.getState().isLeader ? store.get({ key }) : { err: 'ErrWrongLeader' }),",
    },
  ],
};
