import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K20: LabBug = {
  id: 'K20',
  name: 'kv-lease-read',
  part: 'kvraft/service',
  bug: 'For a second after a get has gone through the log, the leader answers gets from its own map.',
  rule: 'a lease must end before anybody else can be elected (Raft dissertation §6.4.1)',
  scenario: 'kvraft/service/stale-read',
  expected: ['no stale reads'],
  patches: [
    {
      file: 'kvraft/server.ts',
      find: 'Get: (read: Read) => execute(read),',
      replace:
        "Get: async (read: Read) => { if (replica.isLeader() && Date.now() < lease) return machine.apply(read); const at = Date.now(); const r = await execute(read); if (r.err === 'OK') lease = at + 1000; return r; },",
    },
    {
      file: 'kvraft/server.ts',
      find: '  const machine = new KVMachine();',
      replace: '  const machine = new KVMachine(); let lease = 0;',
    },
  ],
};
