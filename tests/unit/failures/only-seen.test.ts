import { expect, test } from 'vitest';
import { lastMomentsOf } from '../../../src/failures/explain/last-moments.ts';
import { sentenceOf } from '../../../src/failures/record/row.ts';
import { snapshotTakenIn } from '../../../src/failures/trail/raft-variables.ts';
import { needlessElections } from '../../../src/failures/waits/election-waits.ts';
import { reachedAt } from '../../../src/failures/waits/live-groups.ts';
import { learnRoles } from '../../../src/languages/go/noted-run/learn-roles.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';
import { entriesProgress } from '../../../src/testkit/raft/lemmas/progress/replication.ts';
import { violationsIn } from '../../../src/testkit/raft/lemmas/safety/violations.ts';

const SERVERS = ['server 0', 'server 1', 'server 2'];

/** A run whose steps are numbered from 1, and are 10 ms apart unless they have a time. */
function runOf(names: string[], steps, { messages = [], texts = [] } = {}) {
  return new RecordedRun({
    endMs: 9_000,
    nodes: names.map((name) => ({ name, kind: name.startsWith('clerk') ? 'client' : 'server' })),
    steps: steps.map((step, at) => ({ event: at + 1, atMs: 10 * at, told: 'timer', ...step })),
    messages,
    texts,
    faults: [],
    stops: [],
    stacks: [],
  });
}

test('a leader counts as seen only in a term in which it has said so, or has sent entries', () => {
  const state = (term: number, role: string) => ({
    node: 0,
    me: 0,
    scalars: new Map(Object.entries({ '.term': `${term}`, '.role': role })),
  });
  const roleOf = learnRoles([
    { ...state(1, 'candidate'), isAnswer: true, terms: [1], isLeader: false },
    { ...state(1, 'leader'), isAnswer: true, terms: [1], isLeader: true },
    { ...state(3, 'leader'), isAnswer: false, terms: [3, 0], isLeader: true },
  ]);
  expect([1, 2, 3].map((term) => roleOf(state(term, 'leader')).isInferred)).toEqual([undefined, true, undefined]);
});

test('a second leader that nobody has seen is no violation', () => {
  const messages = [0, 1].map((from) => ({
    from,
    to: 1 - from,
    method: 'Raft.RequestVote',
    args: from,
    sent: from + 1,
  }));
  const texts = [0, 1].map((from) => `{"term":1,"candidateId":${from},"lastLogIndex":0,"lastLogTerm":0}`);
  const violationsWith = (second) => {
    const candidates = [0, 1].map((node) => ({ node, sends: [node], role: { term: 1, isLeader: false } }));
    const steps = [...candidates, { node: 0, role: { term: 1, isLeader: true } }, { node: 1, role: second }];
    return violationsIn(runOf(SERVERS, steps, { messages, texts })).filter(({ event }) => event === 4);
  };
  expect(violationsWith({ term: 1, isLeader: true })).toHaveLength(1);
  expect(violationsWith({ term: 1, isLeader: true, isInferred: true })).toEqual([]);
});

test('the last moments have the reply that has arrived last, although it was sent first', () => {
  const steps = [
    ...[0, 1, 0, 2, 0].map((node) => ({ node })),
    { node: 0, atMs: 1_600, told: 'reply', message: 0 },
    { node: 0, atMs: 1_630 },
  ];
  const run = runOf(SERVERS, steps, {
    texts: ['{}', '{"success":false}', '{"voteGranted":true}'],
    messages: [
      { from: 0, to: 1, method: 'Raft.AppendEntries', args: 0, value: 1, sent: 1, arrived: 2, replied: 2, returned: 6 },
      { from: 0, to: 2, method: 'Raft.RequestVote', args: 0, value: 2, sent: 3, arrived: 4, replied: 4, returned: 5 },
    ],
  });
  const moments = lastMomentsOf({ run, keyEvents: [] }, { event: 7 }, { waits: [], linesIn: () => [] });
  expect(moments.map((row) => `#${row.event} ${sentenceOf(run, row)}`)).toEqual([
    '#6 server 0 gets the reply {success: false} to AppendEntries, which server 1 sent 1,590 ms earlier',
  ]);
});

test('a server that restarts from its snapshot has reached the end of that snapshot', () => {
  const steps = [
    { node: 0, applies: [{ index: 23, command: 1 }], observes: [{ topic: 'snapshot', value: 0 }] },
    { node: 0, told: 'boot', isRestart: true },
    { node: 0, applies: [{ index: 24, command: 1 }] },
  ];
  const run = runOf(SERVERS, steps, { texts: ['{"index":23,"length":5}', '"x"'] });
  expect([2, 3].map((event) => reachedAt(run, 0, event))).toEqual([23, 24]);
});

test('the bytes that a Go service gives to Snapshot are those that its server saves', () => {
  const shown = '⟨U+0003⟩⟨U+0000⟩int⟨U+DCFF⟩é';
  const run = runOf(SERVERS, [{ node: 0, told: 'call', call: { method: 'snapshot', args: 0 } }], {
    texts: [JSON.stringify([9, shown])],
  });
  expect(snapshotTakenIn(run, run.step(1))).toEqual({ index: 9, data: '\x03\x00int\xff\xc3\xa9' });
});

test('a late duplicate of an old heartbeat does not make its leader silent', () => {
  const follower = { term: 1, isLeader: false };
  const steps = [
    { node: 2, told: 'boot', role: follower },
    { node: 1, told: 'boot', role: follower },
    { node: 0, told: 'boot', role: { term: 1, isLeader: true }, sends: [0] },
    { node: 1, told: 'rpc', message: 0 },
    { node: 0, atMs: 2_500, sends: [1] },
    { node: 1, atMs: 2_510, told: 'rpc', message: 1 },
    { node: 1, atMs: 2_520, told: 'rpc', message: 2 },
    { node: 1, atMs: 2_600, role: { term: 2, isLeader: false }, sends: [3] },
    { node: 2, atMs: 2_700 },
  ];
  const heartbeat = { from: 0, to: 1, method: 'Raft.AppendEntries', args: 0 };
  const run = runOf(SERVERS, steps, {
    texts: [
      '{"term":1,"leaderId":0,"prevLogIndex":0,"prevLogTerm":0,"entries":[],"leaderCommit":0}',
      '{"term":2,"candidateId":1,"lastLogIndex":0,"lastLogTerm":0}',
    ],
    messages: [
      { ...heartbeat, sent: 3, arrived: 4 },
      { ...heartbeat, sent: 5, arrived: 6 },
      { ...heartbeat, sent: 3, arrived: 7 },
      { from: 1, to: 2, method: 'Raft.RequestVote', args: 1, sent: 8 },
    ],
  });
  expect(needlessElections(run).map(({ text }) => text)).toEqual([
    'starts an election 80 ms after the last RPC from its leader',
  ]);
});

test('heartbeats without a previous index do not show that a follower lacks what it has applied', () => {
  const times = [...Array(21).keys()];
  const steps = [
    { node: 2, told: 'boot', role: { term: 1, isLeader: false } },
    { node: 1, told: 'boot', role: { term: 1, isLeader: false }, applies: [{ index: 1, command: 2 }] },
    { node: 0, told: 'boot', role: { term: 1, isLeader: true } },
    ...times.flatMap((message) =>
      [
        { node: 0, sends: [message], role: { term: 1, isLeader: true } },
        { node: 1, told: 'rpc', message, replies: [message] },
        { node: 0, told: 'reply', message },
      ].map((step) => ({ ...step, atMs: 900 + 400 * message })),
    ),
  ];
  const run = runOf(SERVERS, steps, {
    texts: [
      '{"term":1,"leaderId":0,"prevLogIndex":0,"prevLogTerm":0,"entries":[],"leaderCommit":3}',
      '{"term":1,"success":true}',
      '"x"',
    ],
    messages: times.map((at) => {
      const sent = 4 + 3 * at;
      const events = { sent, arrived: sent + 1, replied: sent + 1, returned: sent + 2 };
      return { from: 0, to: 1, method: 'Raft.AppendEntries', args: 0, value: 1, ...events };
    }),
  });
  expect(entriesProgress({ run })?.map((each) => sentenceOf(run, each))).toEqual([
    'server 0 sends server 1 only heartbeats, although index 2 is committed and server 1 has not applied it',
  ]);
});
