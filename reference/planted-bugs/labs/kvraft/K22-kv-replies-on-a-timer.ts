import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K22: LabBug = {
  id: 'K22',
  name: 'kv-replies-on-a-timer',
  part: 'kvraft/service',
  bug: 'Replies wait for a timer.',
  rule: 'an operation takes as long as its commit, not longer (key/value lab)',
  scenario: 'kvraft/service/speed',
  expected: ['prompt replication'],
  patches: [
    {
      file: 'kvraft/server.ts',
      find: "    return (await replica.submit(command)) ?? { err: 'ErrWrongLeader' };",
      replace:
        "    const r = (await replica.submit(command)) ?? { err: 'ErrWrongLeader' }; await new Promise((f) => setTimeout(f, 40)); return r as never;",
    },
  ],
};
