import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K08: LabBug = {
  id: 'K08',
  name: 'kv-new-seq-on-retry',
  part: 'kvraft/service',
  bug: 'The clerk takes a new sequence number for every attempt.',
  rule: 'the state machine remembers the number of each client’s last operation, and skips what it has applied (Raft §8)',
  scenario: 'kvraft/service/retry-at-new-leader',
  expected: ['exactly once'],
  patches: [
    {
      file: 'rsm/server-group.ts',
      find: '  private leader = 0;\n',
      replace: '  private leader = 0;\n  private attempts = 0;\n',
    },
    {
      file: 'rsm/server-group.ts',
      find: 'callWithPatience<R>(this.servers[server]!, method, args);',
      replace: 'callWithPatience<R>(this.servers[server]!, method, { ...(args as object), seq: ++this.attempts });',
    },
  ],
};
