import { expect, test } from 'vitest';
import { Explanation } from '../../../src/failures/explain/explanation.ts';
import { hintFromExplanation } from '../../../src/failures/explain/hint-from-explanation.ts';
import { sentenceOf } from '../../../src/failures/record/row.ts';
import { mistakeWith, recordedRun } from './broken-rules.ts';

const inFile = (file: string) => (find: string, replace: string) => ({ file, find, replace });
const [candidate, leader] = [inFile('raft/candidate.ts'), inFile('raft/leader.ts')];
const ELECTION = 'raft/election/initial-election';
const AGREEMENT = 'raft/log/basic-agree';

test.each([
  [
    'raft.leader-election/skip-self',
    ELECTION,
    /receives its own AppendEntries, and steps down/,
    [leader('server.others) void', 'server.peers.keys()) void')],
  ],
  [
    'raft.leader-needs-a-majority',
    ELECTION,
    /has 3 of 3 votes in term \d+, but does not report that it is leader/,
    [candidate('election.votes.add(voter);', '')],
  ],
  [
    'raft.term-stability',
    ELECTION,
    /starts an election [\d.]+ ms after the last RPC from its leader/,
    [inFile('raft/append-entries.ts')('server.electionTimer.restart();', '')],
  ],
  [
    'raft.term-stability/send-heartbeats',
    ELECTION,
    /sends nothing for [\d.]+ s as leader/,
    [leader('INTERVAL_MS = 100', 'INTERVAL_MS = 1000')],
  ],
  [
    'raft.leader-election/call-in-parallel',
    'raft/election/many-elections',
    /waits for the vote of server \d, and does not ask/,
    [
      candidate(
        'function askForVotes(server: Server, election: Election): void',
        'async function askForVotes(server: Server, election: Election)',
      ),
      candidate('void requestVote', 'await requestVote'),
    ],
  ],
  [
    'raft.leader-election/wait-for-timeout',
    ELECTION,
    /starts an election \d+ times less than 100 ms after/,
    [
      candidate(
        'countVote(server, election, peer);',
        'if (peer === server.others[0]) setTimeout(() => startElection(server), 50);',
      ),
    ],
  ],
  [
    'raft.commit-needs-a-majority',
    AGREEMENT,
    /3 of 3 servers have index \d+, and still sends leaderCommit 0/,
    [leader('holders.length + 1', 'holders.length - 1')],
  ],
  [
    'raft.followers-catch-up/apply',
    AGREEMENT,
    /learns that index \d+ is committed, and applies nothing/,
    [inFile('raft/append-entries.ts')('void applyCommitted(server);', ';')],
  ],
  [
    'raft.higher-term-wins/reply-term',
    'raft/election/later-term',
    /rejects RequestVote with the reply \{term: 0,/,
    [inFile('raft/request-vote.ts')('{ term: server.currentTerm, voteGranted }', '{ term: 0, voteGranted }')],
  ],
])('a beginner who breaks the rule %s is told so in %s', async (rule, name, text, patches) => {
  expect(await mistakeWith(name, patches)).toMatchObject({ rule, text: expect.stringMatching(text) });
});

test('a rejection that repeats is neither a mistake nor a hint if the run shows no broken rule', async () => {
  const { run, failure } = await recordedRun(ELECTION, [
    candidate("'RequestVote', election.args", "'RequestVote', {}"),
  ]);
  expect(failure?.message).toBe('no leader was elected');
  const explanation = new Explanation(run, failure);
  expect(explanation.keyEvents.map(({ role }) => role)).not.toContain('mistake');
  expect(sentenceOf(run, explanation.keyEvents[0])).toMatch(
    /^server \d rejects RequestVote from server \d, the first of \d+ times$/,
  );
  expect(hintFromExplanation(explanation, failure!).text).toBe('');
});

test('a follower that rightly ignores a snapshot and rejects a false prevLogTerm is not accused', async () => {
  const { run, failure } = await recordedRun('raft/snapshots/vote-after-snapshot', [
    inFile('raft/server.ts')('saved.lastIncludedTerm, saved.log', 'saved.lastIncludedIndex, saved.log'),
  ]);
  expect(failure?.kind).toBe('liveness');
  const { keyEvents } = new Explanation(run, failure);
  expect(keyEvents.map(({ role }) => role)).not.toContain('mistake');
  expect(keyEvents[0]?.text).toMatch(/index \d+ with term 1\b/);
});
