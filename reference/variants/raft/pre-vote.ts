import type { Variant } from '../../../src/round/selfcheck/variant.ts';

export const preVote: Variant = {
  id: 'pre-vote',
  habits: [
    'A server stands only if a majority would vote for it, which it asks with an RPC of its own (thesis §9.6).',
    'Election timeouts are 0.7 to 1.3 s.',
  ],
  lab: 'raft',
  patches: [
    {
      file: 'raft/election-timer.ts',
      find: 'const ELECTION_TIMEOUT_MIN_MS = 400;\nconst ELECTION_TIMEOUT_MAX_MS = 800;',
      replace: 'export const ELECTION_TIMEOUT_MIN_MS = 700;\nconst ELECTION_TIMEOUT_MAX_MS = 1_300;',
    },
    {
      file: 'raft.ts',
      find: "import { onRequestVote, type RequestVoteArgs } from './raft/request-vote.ts';",
      replace: "import { onPreVote, onRequestVote, type RequestVoteArgs } from './raft/request-vote.ts';",
    },
    {
      file: 'raft.ts',
      find: '  rpc: {\n',
      replace: '  rpc: {\n      PreVote: (args: RequestVoteArgs) => onPreVote(server, args),\n',
    },
    {
      file: 'raft/server.ts',
      find: '  isApplying = false;',
      replace: '  isApplying = false;\n  heardLeaderAtMs = Number.NEGATIVE_INFINITY;',
    },
    {
      file: 'raft/append-entries.ts',
      find: '  becomeFollower(server, term);\n',
      replace: '  becomeFollower(server, term);\n  server.heardLeaderAtMs = Date.now();\n',
    },
    {
      file: 'raft/request-vote.ts',
      find: "import type { Server } from './server.ts';",
      replace: `import { ELECTION_TIMEOUT_MIN_MS } from './election-timer.ts';
import type { Server } from './server.ts';

/** Would this server vote for the candidate? Not while it hears a leader. The answer changes nothing here. */
export function onPreVote(server: Server, args: RequestVoteArgs): RequestVoteReply {
  const hasLeader = server.role === 'leader' || Date.now() - server.heardLeaderAtMs < ELECTION_TIMEOUT_MIN_MS;
  const voteGranted = !hasLeader && args.term > server.currentTerm && isUpToDate(server, args);
  return { term: server.currentTerm, voteGranted };
}`,
    },
    {
      file: 'raft/candidate.ts',
      find: `export function startElection(server: Server): void {
  becomeCandidate(server);`,
      replace: `export function startElection(server: Server): void {
  server.electionTimer.restart();
  const { currentTerm, heardLeaderAtMs, log } = server;
  const willing = new Set([server.me]);
  const args = { term: currentTerm + 1, candidateId: server.me, lastLogIndex: log.lastIndex, lastLogTerm: log.lastTerm };
  for (const peer of server.others) {
    void server.peers[peer]!.call<RequestVoteReply>('PreVote', args).then((reply) => {
      if (reply === undefined || server.killed) return;
      if (reply.term > server.currentTerm) becomeFollower(server, reply.term);
      if (!reply.voteGranted || server.currentTerm !== currentTerm) return;
      if (server.role === 'leader' || server.heardLeaderAtMs !== heardLeaderAtMs) return;
      willing.add(peer);
      if (server.hasMajority(willing.size)) stand(server);
    });
  }
}

function stand(server: Server): void {
  becomeCandidate(server);`,
    },
  ],
};
