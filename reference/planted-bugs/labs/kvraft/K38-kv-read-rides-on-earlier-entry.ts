import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K38: LabBug = {
  id: 'K38',
  name: 'kv-read-rides-on-earlier-entry',
  part: 'kvraft/service',
  bug: 'A get that comes while an entry is under way is answered when that entry is applied.',
  rule: 'a leader hears from a majority after a read has arrived, and before it answers (Raft §8)',
  scenario: 'kvraft/service/late-confirmation',
  expected: ['no stale reads'],
  patches: [
    {
      file: 'kvraft/server.ts',
      find: 'Get: (read: Read) => execute(read),',
      replace:
        'Get: async (read: Read) => (underWay !== undefined && (await underWay) ? machine.apply(read) : execute(read)),',
    },
    {
      file: 'kvraft/server.ts',
      find: "    return (await replica.submit(command)) ?? { err: 'ErrWrongLeader' };",
      replace:
        "    const entry = replica.submit(command);\n    underWay ??= entry.finally(() => { underWay = undefined; });\n    return (await entry) ?? { err: 'ErrWrongLeader' };",
    },
    {
      file: 'kvraft/server.ts',
      find: '  const machine = new KVMachine();',
      replace: '  const machine = new KVMachine(); let underWay: Promise<KVReply | undefined> | undefined;',
    },
  ],
};
