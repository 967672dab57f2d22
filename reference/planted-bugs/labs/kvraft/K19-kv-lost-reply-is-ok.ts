import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K19: LabBug = {
  id: 'K19',
  name: 'kv-lost-reply-is-ok',
  part: 'kvraft/service',
  bug: 'The clerk treats a failed call as a success.',
  rule: 'a call that fails says nothing about its effect',
  scenario: 'kvraft/service/unreliable',
  expected: ['acknowledged writes last', 'commit before reply'],
  patches: [
    {
      file: 'rsm/server-group.ts',
      find: "      if (reply !== undefined && reply.err !== 'ErrWrongLeader') {",
      replace:
        "      if (reply === undefined && method === 'PutAppend') return { err: 'OK' } as R;\n      if (reply !== undefined && reply.err !== 'ErrWrongLeader') {",
    },
  ],
};
