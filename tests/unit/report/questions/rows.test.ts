import { expect, test } from 'vitest';
import { CodeOfRun } from '../../../../src/failures/own-code/code-of-run.ts';
import { parsePath } from '../../../../src/failures/own-code/variable.ts';
import { entryOf } from '../../../../src/harness/nodes/variables/line-log.ts';
import { changeRows, VariableName } from '../../../../src/report/questions/change-rows.ts';
import { foldRows } from '../../../../src/report/questions/fold-rows.ts';
import { nodesCalled } from '../../../../src/report/questions/row.ts';
import { rpcRows } from '../../../../src/report/questions/rpc-rows.ts';
import { stepSearch } from '../../../../src/report/questions/search-steps.ts';
import { hasWords, searchable, wordsIn } from '../../../../src/report/questions/words.ts';
import { RecordedRun } from '../../../../src/testkit/lab-test/observed-run/recorded-run.ts';

const NODES = ['server-101-0', 'server-101-1', 'clerk 0'].map((name, at) => ({
  name,
  kind: at < 2 ? 'server' : 'client',
  ...(at < 2 && { alias: `server-55-${at}` }),
}));
const TEXTS = ['{"key":"k"}', '{"err":"OK"}', '{"err":"ErrWrongGroup"}', '{"err":"ErrWrongLeader"}'];
const CODE = {
  sources: { 'kv.ts': 'enum State { Serving, Frozen }\nstate[1] = State.Frozen' },
  statements: [{ file: 'kv.ts', line: 2, function: 0 }],
  statementOf: [0],
  paths: [[entryOf(0)]],
};
const get = (more = {}) => ({ from: 2, to: 0, method: 'KV.Get', args: 0, sent: 3, ...more });
const answered = (value) => get({ arrived: 4, replied: 4, returned: 5, value });
const set = (value) => [['.state', '[1]'], value, 0];

function runOf(steps, messages = [get()]) {
  const changes = [[['.state'], { kind: 'map', keys: [], items: [] }, 0]];
  const boots = [0, 1].map((node) => ({ node, told: 'boot', role: { term: 0, isLeader: false }, changes }));
  const all = [...boots, ...steps].map((step, at) => ({ event: at + 1, atMs: at, node: 0, told: 'timer', ...step }));
  const record = { nodes: NODES, steps: all, messages, texts: TEXTS, stops: [], faults: [] };
  return { run: new RecordedRun(record), code: new CodeOfRun(CODE, record) };
}

test.each([
  ['data["9"]', 'kv.held[7].data[9].value', 5],
  ['this.log', 'raft.#log[3]', 2],
  ['seen["9wct…:4"]', 'kv.seen["9wctolut-abcdefgh:4"]', 3],
  ['owners[4,6-9]', 'kv.owners[7]', 3],
  ['owners[4,6-9]', 'kv.owners[5]', 0],
  ['term', 'rf.currentTerm', 0],
  ['', 'rf.term', 0],
])('the name %j ends in %s after %i segments', (name, path, length) => {
  expect(new VariableName(name).lengthIn(parsePath(path))).toBe(length);
});

test.each([
  ['install Shard:70', true],
  ['shard:7', false],
  ['Install {shard: 70, key: "ab…yz"}', true],
  ['install .*', false],
])('a search for %j finds the call: %s', (search, isFound) => {
  expect(hasWords(wordsIn(search))(searchable('Install {"shard":70,"key":"abcxyz"}'))).toBe(isFound);
});

test.each([
  ['1', [1]],
  ['101', [0, 1]],
  ['group 101', [0, 1]],
  ['clerk 0', [2]],
  ['server-55-1', [1]],
  ['55', [0, 1]],
  ['7', []],
])('--server %s means the nodes %j', (word, nodes) => {
  expect(nodesCalled(word, runOf([]).run)).toEqual(nodes);
});

test('changes within one step are listed with the names of their enum, once for equal replicas', () => {
  const writes = [set('0'), set('1'), set('0'), set('1'), set(null)];
  const { run, code } = runOf([{ writes }, { node: 1, writes }]);
  const folds = foldRows(changeRows('state[1]', run, code).rows, run);
  expect(folds.map(({ first, nodes }) => `${nodes} ${first.text(false)}`)).toEqual([
    '0,1 state[1] = 0 (Serving) [kv.ts:2]',
    '0,1 state[1] 0 (Serving) → 1 (Frozen) [kv.ts:2]',
    '0,1 state[1] 1 (Frozen) → 0 (Serving) [kv.ts:2]',
    '0,1 state[1] 0 (Serving) → 1 (Frozen) [kv.ts:2]',
    '0,1 state[1] removed [kv.ts:2]',
  ]);
});

test('replicas that make the same change for different entries keep their rows', () => {
  const { run, code } = runOf([0, 1].map((node) => ({ node, changes: [set('1')], applies: [{ index: 5 + node }] })));
  expect(foldRows(changeRows('state[1]', run, code).rows, run)).toHaveLength(2);
});

test.each([
  [answered(1), '#4 replies {err: "OK"}'],
  [get({ arrived: 4 }), 'arrives in #4; no reply'],
  [get({ lost: { what: 'request', why: 'cut off' } }), 'the request is lost (no connection)'],
  [get({ replied: 4, value: 1, lost: { what: 'reply', why: 'chance' } }), '#4 replies {err: "OK"}; the reply is lost'],
])('an RPC has its fate (%#)', (message, fate) => {
  const { run } = runOf([{ node: 2 }], [message]);
  expect(rpcRows(run, '').map(({ text }) => text(false))).toEqual([`→ server-101-0 Get {key: "k"}; ${fate}`]);
});

test('only consecutive repeats of an RPC are folded', () => {
  const { run } = runOf([{ node: 2 }], [2, 2, 1, 2].map(answered));
  expect(foldRows(rpcRows(run, ''), run).map(({ times }) => times)).toEqual([2, 1, 1]);
});

test.each([
  [[3, 1], true],
  [[3, 3], false],
])('a wrong leader is a detour only if another reply comes (%j)', (replies, isDetour) => {
  expect(rpcRows(runOf([{ node: 2 }], replies.map(answered)).run, '')[0]?.isDetour).toBe(isDetour);
});

test.each([
  ['key:k', ['KV.Get']],
  ['append', []],
  ['appendentries key:k', ['AppendEntries']],
])('under a service, Raft’s calls appear only if named: %s', (search, methods) => {
  const { run } = runOf([{ node: 2 }], [get(), get({ from: 1, method: 'AppendEntries', sent: 2 })]);
  expect(rpcRows(run, search).map(({ data }) => data().method)).toEqual(methods);
});

test.each([
  ['Get ErrWrongGroup', [3]],
  ['state[1]', [4]],
  ['kv.ts:2', [5]],
])('the page’s search for %s finds the events %j', (search, events) => {
  const { run, code } = runOf([{ node: 2, sends: [0] }, { changes: [set('1')] }, { ran: 0 }], [answered(2)]);
  expect(run.record.steps.filter(stepSearch(run, code)(search)).map(({ event }) => event)).toEqual(events);
});

test('the page’s search takes the words of a value as one phrase, if the run has that value', () => {
  const { run, code } = runOf([{ changes: [set('"x 2 1 y"')] }, { changes: [set('"x 1 2 y"')] }]);
  const found = (search) => run.record.steps.filter(stepSearch(run, code)(search)).map(({ event }) => event);
  expect([found('x 1 2 y'), found('"x 1 2 y"'), found('y 1 2 x')]).toEqual([[4], [4], [3, 4]]);
});

test('a field of some shards is found by the name that a table gives it', () => {
  const shard = (index) => [['.state', `[${index}]`], { kind: 'struct', keys: ['num'], items: ['4'] }, 0];
  const { run, code } = runOf([{ writes: [shard(1), shard(3)] }]);
  expect(changeRows('num[0-2]', run, code).rows.map(({ variable }) => variable.join(''))).toEqual(['.state[1].num']);
});

test.each([
  ['last.Term', ['last.Header.Term']],
  ['last.Header.Term', ['last.Header.Term']],
  ['last.Index', ['last.Index']],
  ['last.Round', []],
])('in Go, --var %s finds %j', (name, paths) => {
  const struct = (fields) => ({ kind: 'struct', keys: Object.keys(fields), items: Object.values(fields) });
  const last = struct({ Header: struct({ Term: '1', Index: '2' }), Index: '3', vote: struct({ Round: '4' }) });
  const { run } = runOf([{ changes: [[['.last'], last, 0]] }]);
  const code = new CodeOfRun({ ...CODE, sources: { 'kv.go': 'type Header struct{ Term, Index int }' } }, run.record);
  expect(changeRows(name, run, code).rows.map(({ variable }) => variable.join('').slice(1))).toEqual(paths);
});
