import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R41: LabBug = {
  id: 'R41',
  name: 'old-votes-counted',
  part: 'raft/election',
  bug: 'A vote from an earlier term counts in the current term.',
  rule: 'Figure 2, Candidates: votes received in this election; §5.2: a vote is given for one term',
  scenario: 'raft/election/one-voter',
  expected: ['leader needs a majority', 'election safety'],
  patches: [
    {
      file: 'raft/candidate.ts',
      find: '  election.votes.add(voter);\n  if (!server.hasMajority(election.votes.size)) return;',
      replace:
        '  if (voter === server.me) votesOf.set(server, 0);\n  const votes = (votesOf.get(server) ?? 0) + 1;\n  votesOf.set(server, votes);\n  if (!server.hasMajority(votes)) return;',
    },
    {
      file: 'raft/candidate.ts',
      find: '/** A vote counts only',
      replace: 'const votesOf = new WeakMap<Server, number>();\n\n/** A vote counts only',
    },
    {
      file: 'raft/candidate.ts',
      find: "server.role === 'candidate' && server.currentTerm === args.term",
      replace: "server.role === 'candidate' && args.term > 0",
    },
  ],
};
