import { expect, test } from 'vitest';
import { lastMomentsOf } from '../../../src/failures/explain/last-moments.ts';
import { violationsIn } from '../../../src/failures/obligations/raft/violations.ts';
import { RecordedRun } from '../../../src/failures/record/recorded-run.ts';
import { reachedAt } from '../../../src/failures/waits/group.ts';
import { learnRoles } from '../../../src/testkit/servers/noted-run/learn-roles.ts';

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
  expect(moments.map(({ event, who, text }) => `#${event} ${who} ${text}`)).toEqual([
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
