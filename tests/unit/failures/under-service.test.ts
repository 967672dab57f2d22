import { expect, test } from 'vitest';
import { questionOf } from '../../../src/failures/explain/question-of.ts';
import { divergencesOf } from '../../../src/failures/trail/replicas.ts';
import { seriesOf } from '../../../src/failures/waits/exchange.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';
import { TEST_PASSES } from '../../../src/testkit/lab-test/test-run.ts';
import { misplacedEntries } from '../../../src/testkit/raft/lemmas/safety/entry-indices.ts';

const CLERK = 3;
const leads = (node: number, term = 1) => ({ node, role: { term, isLeader: true } });
const applies = (node: number, command: number) => ({ node, applies: [{ index: 1, command }] });

function runOf(steps, messages, texts: string[], more = {}) {
  return new RecordedRun({
    endMs: 9_000,
    nodes: [...[0, 1, 2].map((id) => ({ name: `server ${id}`, kind: 'server' })), { name: 'clerk 0', kind: 'client' }],
    steps: steps.map((step, at) => ({ event: at + 1, atMs: 10 * at, told: 'timer', ...step })),
    messages,
    texts,
    faults: [],
    stops: [],
    stacks: [],
    ...more,
  });
}

test.each([
  [
    'no cause of a hang if the replicas agree',
    true,
    [leads(1, 2), applies(0, 2), applies(2, 2), applies(1, 2)],
    'hang',
  ],
  ['the cause if the replicas differ', true, [leads(1, 2), applies(0, 2), applies(2, 2), applies(1, 3)], 'wrong-value'],
  [
    'the cause if the group ends without a leader',
    true,
    [0, 1].map((node) => ({ node, role: { term: 2, isLeader: false } })),
    'wrong-value',
  ],
  ['the cause in a test of Raft', false, [leads(1, 2), applies(0, 2), applies(2, 2), applies(1, 2)], 'wrong-value'],
])('two leaders of a term are %s', (_, hasClerk, later, kind) => {
  const run = runOf(
    [
      ...[0, 1, 2].map((node) => ({ node, told: 'boot', role: { term: 0, isLeader: false } })),
      ...[0, 1].map((node) => ({ node, sends: [node], role: { term: 1, isLeader: false } })),
      leads(0),
      leads(1),
      { node: CLERK, call: { method: 'get', args: 2 } },
      ...later,
    ],
    [
      ...[0, 1].map((from) => ({ from, to: 1 - from, method: 'Raft.RequestVote', args: from, sent: from + 4 })),
      ...(hasClerk ? [{ from: CLERK, to: 0, method: 'KV.Get', args: 2, sent: 8 }] : []),
    ],
    [...[0, 1].map((id) => `{"term":1,"candidateId":${id},"lastLogIndex":0,"lastLogTerm":0}`), '["a"]', '["b"]'],
    { original: { hasUnseenCalls: true } },
  );
  const hang = { kind: 'liveness', property: TEST_PASSES, evidence: [] };
  expect(questionOf(hang, { run }).kind).toBe(kind);
});

test.each([
  ['a hang if a call waits for a blocked handler', {}, {}, 'hang'],
  ['no hang if the handler only sleeps', { endsByItself: true }, {}, 'complaint'],
  ['no hang if an RPC has just ended', {}, { lastCall: { atMs: 8_900 } }, 'complaint'],
  ['no hang of Raft’s if the service is stuck', {}, { isServiceStuck: true }, 'complaint'],
])('a failed check of the course’s test is %s', (_, ofHandler, original, kind) => {
  const waiting = { isOfRaft: false, stack: '', count: 1 };
  const goroutines = [
    { ...waiting, task: 'call', waits: 'for the reply to an RPC', endsByItself: true },
    { ...waiting, task: 'handler', waits: 'in a select', endsByItself: false, ...ofHandler },
  ];
  const steps = [
    { node: CLERK, told: 'boot' },
    { node: CLERK, call: { method: 'get', args: 0 } },
  ];
  const run = runOf(steps, [], ['["a"]'], { original, goroutines });
  const failure = { kind: 'safety', property: TEST_PASSES, evidence: [] };
  expect(questionOf(failure, { run, code: {} }).kind).toBe(kind);
});

test.each([
  [
    'the leader’s refusal, although more followers time out',
    { key: 'k' },
    'ErrWrongLeader',
    'ErrTimeout',
    'refused',
    0,
  ],
  ['a reply without an error, after which it retries', { key: 'k' }, '', 'ErrWrongLeader', 'retried', 0],
  ['no answer to its polling of the controller', { num: -1 }, '', 'ErrWrongLeader', 'redirected', 2],
])('the wait of a clerk is told by %s', (_, args, ofLeader, ofFollowers, end, to) => {
  const messages = [0, 1, 2, 0, 1, 2].map((server, at) => {
    const [sent, replied, returned] = [2, 3, 4].map((event) => event + 2 * at);
    return {
      from: CLERK,
      to: server,
      method: 'KV.Do',
      args: 0,
      value: server === 0 ? 1 : 2,
      sent,
      arrived: replied,
      replied,
      returned,
    };
  });
  const texts = [args, { err: ofLeader }, { err: ofFollowers }].map((each) => JSON.stringify(each));
  expect(seriesOf(runOf([leads(0)], messages, texts), messages)[0]).toMatchObject({ end, last: { to } });
});

test.each([
  ['counts if only another one changes late', '.data', [['.config']]],
  ['does not count if it changes late itself', '.config', []],
])('a variable that differs after a restore %s', (_, late, variables) => {
  const steps = [
    ...[0, 1].map((node) => ({ node, told: 'boot' })),
    { ...applies(0, 0), changes: [[['.config'], '3', 0]] },
    { node: 1, installs: [{ index: 1 }] },
    { node: 2, changes: [[[late], '3', 0]] },
  ];
  const found = divergencesOf(runOf(steps, [], [], { code: {} }), [['.config'], ['.data']]);
  expect(found.map(({ variable }) => variable)).toEqual(variables);
});

test.each([
  ['is no entry, although it equals one', ['"a"', '"a"'], []],
  [
    'does not shift the index of a misplaced entry',
    ['nil', '"b"', '"a"'],
    [expect.stringMatching(/at index 2 .* at index 1$/)],
  ],
])('the sentinel of a log %s, after another group and a paused start', (_, ofFollower, expected) => {
  const entry = (command) => ({ kind: 'struct', keys: ['Command'], items: [command] });
  const logOf = (...commands) => ({ changes: [[['.log'], { kind: 'list', keys: [], items: commands.map(entry) }, 0]] });
  const role = { term: 0, isLeader: false };
  const steps = [
    ...[0, 1].map((node) => ({ node, told: 'boot', role })),
    // The first group keeps its log elsewhere, and this server is paused before it has appended its sentinel.
    { node: 2, told: 'boot', ...logOf() },
    { node: 3, told: 'boot', role, ...logOf('nil') },
    { node: 2, role, ...logOf('nil') },
    { ...leads(0), sends: [0] },
    { ...leads(2), sends: [1], ...logOf('nil', '"a"') },
    { node: 3, told: 'rpc', message: 1, replies: [1], ...logOf(...ofFollower), role: { ...role, term: 1 } },
    { ...applies(2, 0), told: 'reply', message: 1 },
    { node: 0 },
  ];
  const call = { method: 'Raft.AppendEntries', args: 0 };
  const messages = [
    { ...call, from: 0, to: 1, sent: 6 },
    { ...call, from: 2, to: 3, sent: 7, arrived: 8, replied: 8, returned: 9, value: 1 },
  ];
  const texts = [
    '{"term":1,"leaderId":0,"prevLogIndex":0,"prevLogTerm":0,"entries":[{"term":1,"command":"a"}],"leaderCommit":0}',
    '{"term":1,"success":true}',
  ];
  const nodes = ['controller 0', 'controller 1', 'server-100-0', 'server-100-1'].map((name) => ({
    name,
    kind: 'server',
  }));
  const run = runOf(steps, messages, texts, { nodes, code: {} });
  expect(misplacedEntries(run).map(({ keyEvents }) => keyEvents.at(-1).text)).toEqual(expected);
});
