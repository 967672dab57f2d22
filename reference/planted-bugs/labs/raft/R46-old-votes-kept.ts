import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R46: LabBug = {
  id: 'R46',
  name: 'old-votes-kept',
  part: 'raft/election',
  bug: 'A candidate adds a late vote from an earlier election to the votes of the current one.',
  rule: 'Figure 2, Candidates: votes received in this election; §5.2: a vote is given for one term',
  scenario: 'raft/election/one-voter',
  expected: ['leader needs a majority', 'election safety'],
  patches: [
    {
      file: 'raft/candidate.ts',
      find: '  const election: Election = { args, answers: new Set(), votes: new Set() };',
      replace:
        '  const votes = votesOf.get(server) ?? new Set();\n  votesOf.set(server, votes);\n  votes.clear();\n  const election: Election = { args, answers: new Set(), votes };',
    },
    {
      file: 'raft/candidate.ts',
      find: '/** A vote counts only',
      replace: 'const votesOf = new WeakMap<Server, Set<number>>();\n\n/** A vote counts only',
    },
    {
      file: 'raft/candidate.ts',
      find: 'else if (reply.voteGranted && isStillCandidate(server, election)) countVote',
      replace: "else if (reply.voteGranted && server.role === 'candidate') countVote",
    },
  ],
};
