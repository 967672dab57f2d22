import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R59: LabBug = {
  id: 'R59',
  name: 'previous-term-ignored',
  part: 'raft/log',
  bug: 'A follower accepts entries if its log reaches prevLogIndex, without comparing the term.',
  rule: 'Figure 2, AppendEntries, receiver 2: reply false if log doesn’t contain an entry at prevLogIndex whose term matches prevLogTerm',
  scenario: 'raft/log/rejoin',
  expected: ['state machine safety'],
  patches: [
    {
      file: 'raft/append-entries.ts',
      find: 'if (!log.matches(args.prevLogIndex, args.prevLogTerm))',
      replace: 'if (args.prevLogIndex > log.lastIndex)',
    },
  ],
};
