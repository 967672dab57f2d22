import { expect, test } from 'vitest';
import { buggyReference, votesTwice } from '../scenario/search/buggy.ts';
import { labs } from './in-process.ts';

test('labs explain tells two votes in one term, and the line of code that gave the second', async () => {
  const cwd = buggyReference(votesTwice);
  const { stdout, exitCode } = await labs(['explain', '2A/many-elections@1', '--submission', '.'], { cwd });
  expect(exitCode).toBe(1);
  expect(stdout.replace(/^(next| {2}or): .* explain/gm, '$1: labs explain')).toMatchInlineSnapshot(`
    "server 6 voted for two candidates in term 2
      expected  no vote for candidate 4: server 6 has voted for candidate 3 in term 2
      actual    server 6 granted its vote to candidate 4 too
      hint      at 940.6 ms, server 6 also votes for candidate 4 in term 2
                set votedFor on every vote, including a candidate’s vote for itself; deny other candidates while it is set, and clear it only when currentTerm increases (Figure 2, RequestVote)

    The lines behind it, the likeliest first:
      raft/request-vote.ts:27: return candidateId >= 0;
          candidateId = 4
      raft/request-vote.ts:19: const voteGranted = args.term === server.currentTerm && isVoteFree(server, args.candidateId) && isUpToDate(server, args);
          args.term = 2, server.currentTerm = 2, isVoteFree(server, args.candidateId) = true, isUpToDate(server, args) = true
      raft/request-vote.ts:22: return { term: server.currentTerm, voteGranted };
          server.currentTerm = 2, voteGranted = true
      raft/log.ts:29: return this.termAt(this.lastIndex);
      raft/log.ts:25: return this.lastIncludedIndex + this.entries.length;
      raft/candidate.ts:25: const election: Election = { args, answers: new Set(), votes: new Set() };
      raft/request-vote.ts:33: return lastLogIndex >= server.log.lastIndex;
      raft/roles.ts:23: server.currentTerm = term;
      raft/request-vote.ts:18: if (args.term > server.currentTerm) becomeFollower(server, args.term);
      raft/log.ts:34: return index === this.lastIncludedIndex ? this.lastIncludedTerm : this.entryAt(index).term;

    In the order of time:
          420.8 ms  server 2  becomes leader of term 1  [raft/roles.ts:40]
            468 ms            disconnect server 2, server 5, server 4
          842.1 ms  server 3  starts an election for term 2  [raft/roles.ts:30]
    ✓     843.3 ms  server 6  votes for candidate 3 in term 2  [raft/request-vote.ts:38]
          845.5 ms  server 3  becomes leader of term 2  [raft/roles.ts:40]
            923 ms            reconnect server 2, server 5, server 4
          939.4 ms  server 4  starts an election for term 2  [raft/roles.ts:30]
    ✗     940.6 ms  server 6  also votes for candidate 4 in term 2  [raft/request-vote.ts:27]

    ✓ correct so far   ✗ the mistake   (8 of 65 events)
    ● After 468 ms the failure is unavoidable. The last fault that it needs: disconnect server 2, server 5, server 4.

    next: labs explain 2A/many-elections@1 --submission . --html run.html   # draws the whole run, with your code
      or: labs explain 2A/many-elections@1 --submission . --at 65   # your statements and variables
    "
  `);
});

test('labs explain --all adds the other events, and the last fault that the failure needs', async () => {
  const cwd = buggyReference(votesTwice);
  const { stdout } = await labs(['explain', '2A/many-elections@1', '--submission', '.', '--all'], { cwd });
  expect(stdout).toContain('server 3  starts an election for term 2');
  expect(stdout).toContain(
    '● After 468 ms the failure is unavoidable. The last fault that it needs: disconnect server 2',
  );
});
