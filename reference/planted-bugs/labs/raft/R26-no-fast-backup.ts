import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R26: LabBug = {
  id: 'R26',
  name: 'no-fast-backup',
  part: 'raft/persistence',
  bug: 'The leader goes back one entry per refusal.',
  rule: '§5.3 and lecture 7: back up a term at a time',
  scenario: 'raft/persistence/figure-8-unreliable',
  expected: ['fast backup', 'agreement'],
  patches: [
    {
      file: 'raft/leader.ts',
      find: '  const { xTerm, xIndex = 1, xLen = 0 } = reply;\n  if (xTerm === undefined) return xLen + 1;\n  const lastOfTerm = server.log.lastIndexOfTerm(xTerm, args.prevLogIndex);\n  return lastOfTerm === undefined ? xIndex : lastOfTerm + 1;',
      replace: '  return reply.term > server.currentTerm ? 1 : args.prevLogIndex;',
    },
  ],
};
