import { expect, test } from 'vitest';
import { buggyReference, votesTwice } from '../scenario/search/buggy.ts';
import { labs } from './in-process.ts';
import { withEditionAsN } from './labs.ts';

test('labs explain tells two votes in one term, and the line of code that gave the second', async () => {
  const cwd = buggyReference(votesTwice);
  const { stdout, exitCode } = await labs(['explain', '2A/many-elections@1', '--submission', '.'], { cwd });
  expect(exitCode).toBe(1);
  expect(withEditionAsN(stdout).replace(/^(next| {2}or): .* explain/gm, '$1: labs explain')).toMatchInlineSnapshot(`
    "error: server 6 voted for two candidates in term 2

    The history of server.votedFor on server 6, in short (✗ the mistake):
      419.9 ms #14  server 6  votedFor null → 2  [raft/request-vote.ts:39]
        468 ms                disconnect server 2, server 5, server 4
      843.3 ms #46  server 6  votedFor 2 → 3  [raft/request-vote.ts:39]
    ✓ 843.3 ms #46  server 6  votes for candidate 3 in term 2
        923 ms                reconnect server 2, server 5, server 4
      940.6 ms #65  server 6  writes votedFor 3 → 4; saves its state in #65
          raft/request-vote.ts:39: server.votedFor = candidateId;
    ✗ 940.6 ms #65  server 6  also votes for candidate 4 in term 2
    The code:
      raft/request-vote.ts:27, in isVoteFree (a guess)
      27 │   return candidateId >= 0;
         │          ─────────── 4
      raft/request-vote.ts:38, in grantVote (a guess)
      38 │   if (server.votedFor !== candidateId) {  → yes
         │                           ─────────── 4, with server.votedFor = 3
      raft/request-vote.ts:19, in onRequestVote (a guess)
      19 │   const voteGranted =
      20 │     args.term === server.currentTerm && isVoteFree(server, args.candidateId) && isUpToDate(server, args);
      expected  no vote for candidate 4: server 6 has voted for candidate 3 in term 2
      actual    server 6 granted its vote to candidate 4 too
      hint      set votedFor on every vote, including a candidate’s vote for itself; deny other candidates while it is set, and clear it only when currentTerm increases (Figure 2, RequestVote)
    next: labs explain 2A/many-elections@1vN --submission . --at 65
      or: --all, --var NAME, --rpc WORDS, -v, --print FILE:LINE, --html FILE
    "
  `);
});

test('labs explain --all adds the other events', async () => {
  const cwd = buggyReference(votesTwice);
  const { stdout } = await labs(['explain', '2A/many-elections@1', '--submission', '.', '--all'], { cwd });
  expect(stdout).toContain('server 3  starts an election for term 2');
});
