import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R42: LabBug = {
  id: 'R42',
  name: 'replies-counted',
  part: 'raft/log',
  bug: 'A leader counts the replies that confirm an entry, not the servers that hold it.',
  rule: 'Figure 2, Leaders: a majority of matchIndex[i] ≥ N',
  scenario: 'raft/log/one-follower',
  expected: ['commit needs a majority'],
  patches: [
    {
      file: 'raft/leader.ts',
      find: '    recordMatch(server, peer, args.prevLogIndex + args.entries.length);',
      replace:
        '    recordMatch(server, peer, args.prevLogIndex + args.entries.length);\n    const counts = confirmationsOf(server.pacing[peer]!);\n    args.entries.forEach((_, i) => {\n      counts[args.prevLogIndex + 1 + i] = (counts[args.prevLogIndex + 1 + i] ?? 0) + 1;\n    });',
    },
    {
      file: 'raft/leader.ts',
      find: '  const holders = server.others.filter((peer) => server.matchIndex[peer]! >= index);\n  return server.hasMajority(holders.length + 1);\n}',
      replace:
        '  const replies = server.others.reduce((sum, peer) => sum + (confirmationsOf(server.pacing[peer]!)[index] ?? 0), 0);\n  return server.hasMajority(replies + 1);\n}\n\nconst confirmations = new WeakMap<object, number[]>();\n\nfunction confirmationsOf(leadership: object): number[] {\n  const counts = confirmations.get(leadership) ?? [];\n  confirmations.set(leadership, counts);\n  return counts;\n}',
    },
  ],
};
