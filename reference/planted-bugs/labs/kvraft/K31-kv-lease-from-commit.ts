import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K31: LabBug = {
  id: 'K31',
  name: 'kv-lease-from-commit',
  part: 'kvraft/service',
  bug: 'For 350 ms after a commit, the leader answers gets from its own map, however long ago the entry was sent.',
  rule: 'a lease begins when the entry is sent: its followers count from then (Raft dissertation §6.4.1)',
  scenario: 'kvraft/service/late-confirmation',
  expected: ['no stale reads'],
  patches: [
    {
      file: 'kvraft/server.ts',
      find: 'Get: (read: Read) => execute(read),',
      replace: 'Get: (read: Read) => (replica.isLeader() && Date.now() < lease ? machine.apply(read) : execute(read)),',
    },
    {
      file: 'kvraft/server.ts',
      find: "    return (await replica.submit(command)) ?? { err: 'ErrWrongLeader' };",
      replace:
        "    const result = await replica.submit(command);\n    if (result) lease = Date.now() + 350;\n    return result ?? { err: 'ErrWrongLeader' };",
    },
    {
      file: 'kvraft/server.ts',
      find: '  const machine = new KVMachine();',
      replace: '  const machine = new KVMachine(); let lease = 0;',
    },
  ],
};
