import type { Variant } from '../../../src/round/selfcheck/variant.ts';

export const checkQuorum: Variant = {
  id: 'check-quorum',
  habits: [
    'A pre-vote is a RequestVote with a flag, for the term that the candidate would enter (thesis §9.6).',
    'A leader that a majority does not answer for 0.8 s steps down (thesis §6.2).',
    'Calls are given up after 100 ms.',
  ],
  lab: 'raft',
  patches: [
    {
      file: 'raft/server.ts',
      find: '    this.peers = env.peers;',
      replace: `    const giveUp = () => new Promise<undefined>((resolve) => setTimeout(() => resolve(undefined), 100));
    this.peers = env.peers.map((peer) => ({
      call: <Reply>(method: string, args: unknown) => Promise.race([peer.call<Reply>(method, args), giveUp()]),
    }));`,
    },
    {
      file: 'raft/server.ts',
      find: '  isApplying = false;',
      replace:
        '  isApplying = false;\n  heardLeaderAtMs = Number.NEGATIVE_INFINITY;\n  /** On a leader, by server: the time of the last reply. */\n  answeredAtMs: number[] = [];',
    },
    {
      file: 'raft/append-entries.ts',
      find: '  becomeFollower(server, term);\n',
      replace: '  becomeFollower(server, term);\n  server.heardLeaderAtMs = Date.now();\n',
    },
    {
      file: 'raft/request-vote.ts',
      find: '  lastLogTerm: number;\n}',
      replace: '  lastLogTerm: number;\n  isPreVote: boolean;\n}',
    },
    {
      file: 'raft/request-vote.ts',
      find: '  if (args.term > server.currentTerm) becomeFollower(server, args.term);',
      replace: `  if (args.isPreVote) {
    const hasLeader = server.role === 'leader' || Date.now() - server.heardLeaderAtMs < 400;
    const isWilling = !hasLeader && args.term > server.currentTerm && isUpToDate(server, args);
    return { term: server.currentTerm, voteGranted: isWilling };
  }
  if (args.term > server.currentTerm) becomeFollower(server, args.term);`,
    },
    {
      file: 'raft/candidate.ts',
      find: `export function startElection(server: Server): void {
  becomeCandidate(server);`,
      replace: `export function startElection(server: Server): void {
  server.electionTimer.restart();
  const { currentTerm, heardLeaderAtMs, log } = server;
  const willing = new Set([server.me]);
  const position = { lastLogIndex: log.lastIndex, lastLogTerm: log.lastTerm };
  const args: RequestVoteArgs = { term: currentTerm + 1, candidateId: server.me, ...position, isPreVote: true };
  for (const peer of server.others) {
    void server.peers[peer]!.call<RequestVoteReply>('RequestVote', args).then((reply) => {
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
    {
      file: 'raft/candidate.ts',
      find: '    lastLogTerm: server.log.lastTerm,\n',
      replace: '    lastLogTerm: server.log.lastTerm,\n    isPreVote: false,\n',
    },
    {
      file: 'raft/roles.ts',
      find: '  server.matchIndex = server.peers.map(() => 0);',
      replace:
        '  server.matchIndex = server.peers.map(() => 0);\n  server.answeredAtMs = server.peers.map(() => Date.now());',
    },
    {
      file: 'raft/leader.ts',
      find: 'export function sendHeartbeats(server: Server): void {\n',
      replace: `export function sendHeartbeats(server: Server): void {
  const answering = server.others.filter((peer) => Date.now() - server.answeredAtMs[peer]! < 800);
  if (!server.hasMajority(answering.length + 1)) {
    becomeFollower(server, server.currentTerm);
    return;
  }
`,
    },
    {
      file: 'raft/leader.ts',
      find: '  const reply = await pacing.replyTo(call, entries.length === 0);\n',
      replace:
        '  const reply = await pacing.replyTo(call, entries.length === 0);\n  if (reply !== undefined) server.answeredAtMs[peer] = Date.now();\n',
    },
  ],
};
