import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K34: LabBug = {
  id: 'K34',
  name: 'kv-recorded-on-arrival',
  part: 'kvraft/service',
  bug: 'An operation counts as done as soon as its request arrives.',
  rule: 'an entry in the log of a leader may never be committed (Raft §5.3)',
  scenario: 'kvraft/service/deposed-leader',
  expected: ['commit before reply', 'acknowledged writes last'],
  patches: [
    {
      file: 'kvraft/server.ts',
      find: "(machine.hasApplied(write) ? { err: 'OK' } : execute(write)),",
      replace:
        "{\n        if (!replica.isLeader()) return { err: 'ErrWrongLeader' };\n        if ((seen.get(write.clientId) ?? 0) >= write.seq) return { err: 'OK' };\n        seen.set(write.clientId, write.seq);\n        return execute(write);\n      },",
    },
    {
      file: 'kvraft/server.ts',
      find: '  const machine = new KVMachine();',
      replace: '  const machine = new KVMachine();\n  const seen = new Map<string, number>();',
    },
  ],
};
