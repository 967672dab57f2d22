import { describe, expect, test } from 'vitest';
import { applyChange, noVariables } from '../../../src/failures/own-code/variable.ts';
import { attemptsOf } from '../../../src/failures/record/requests.ts';
import { carrierOf } from '../../../src/failures/store/carrier.ts';
import { constantNames } from '../../../src/failures/store/constant-names.ts';
import { groupChangesOf } from '../../../src/failures/store/group-changes.ts';
import { shortPath, showEnds } from '../../../src/failures/store/key-history.ts';
import { describeConfigurations, describeStates, shardVariablesIn } from '../../../src/failures/store/shard-states.ts';
import { pathsOfClerk, pathsOfKey } from '../../../src/failures/trail/find-variables.ts';
import { holdingsOf } from '../../../src/failures/trail/holdings.ts';
import { unlessNet } from '../../../src/harness/nodes/variables/changes.ts';
import { endOfHangWindow } from '../../../src/testkit/lab-test/hang-window.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';

const compound = (kind) => (parts) => ({ kind, keys: Object.keys(parts), items: Object.values(parts) });
const [struct, map] = ['struct', 'map'].map(compound);
const list = (...items) => ({ kind: 'list', keys: [], items });
const pathOf = (text: string) => `.${text}`.match(/\.\w+|\[.*?\]/g);
const CODE = { statementAt: () => undefined, variables: { shown: (change) => change } };

/** A clerk appends "text" to the key "3", and a server then takes these steps. */
function runWith(steps, id: unknown = 7): RecordedRun {
  return new RecordedRun({
    nodes: [
      { name: 'server 0', kind: 'server' },
      { name: 'clerk 0', kind: 'client' },
    ],
    steps: [{ node: 1, call: { method: 'append', args: 0 } }, ...steps].map((step, at) => ({
      event: at + 1,
      node: 0,
      ...step,
    })),
    messages: [{ from: 1, to: 0, method: 'Do', args: 1, sent: 1 }],
    texts: ['["3","text"]', JSON.stringify({ k: '3', v: 'text', who: id })],
    code: {},
  });
}
const writing = (values) => [{ changes: Object.entries(values).map(([path, value]) => [pathOf(path), value, 0]) }];

describe('variables are found by their content', () => {
  test.each([
    ['a map', { 'kv.a["3"]': '"old text"' }, ['kv.a["3"]']],
    ['a plain object', { 'a[3]': '"text"' }, ['a[3]']],
    ['a prefix', { 'a[":3"]': '"text"', 'a["13"]': '"text"' }, ['a[":3"]']],
    ['a shard with the same number', { 'a[3]': map({ 3: '"text"' }) }, ['a[3][3]']],
    ['a field of an entry', { 'a["3"].Value': '"text"' }, ['a["3"]']],
    ['no other element', { 'status[3]': '"serving"' }, []],
    ['a table of versions, but none of clerks', { 'a["3"]': '1', 'b["clerk-3"]': '1' }, ['a["3"]']],
    ['no queue', { 'q[0].Command.Data["3"]': '"text"' }, []],
  ])('a key in %s', (_, values, paths) => {
    expect(pathsOfKey(runWith(writing(values)), CODE, '3')).toEqual(paths.map(pathOf));
  });

  test.each([
    ['a long id', 12345678, { 'a[12345678]': '1', 'a[87654321]': '1' }, ['a[12345678]']],
    ['an id within a key', 'abc123', { 'a["abc123:4"]': 'true' }, ['a["abc123:4"]']],
    ['no longer id', 'clerk-1', { 'a["clerk-1"]': '1', 'a["clerk-10"]': '1' }, ['a["clerk-1"]']],
    ['a small id', 7, { 'a[7]': '1', 'status[7]': '1', 'status[8]': '1' }, ['a[7]']],
    ['no table of waiting handlers', 12345678, { 'a[12345678]': 'chan' }, []],
  ])('a clerk by %s', (_, id, values, paths) => {
    const run = runWith(writing(values), id);
    expect(pathsOfClerk(run, CODE, attemptsOf(run)[0])).toEqual(paths.map(pathOf));
  });
});

test('a step that stores a value and takes it back has two changes', () => {
  const path = pathOf('a["3"]');
  const writes = [
    [path, '"xy"', 1],
    [path, '"x"', 2],
  ];
  const run = runWith([...writing({ a: map({ '"3"': '"x"' }) }), { writes: unlessNet(writes) }]);
  expect(holdingsOf(run, CODE, [path]).map(({ after, site }) => `${after} ${site}`)).toEqual([
    '"x" 0',
    '"xy" 1',
    '"x" 2',
  ]);
  expect(unlessNet([writes[0], [pathOf('a["30"]'), '"x"', 2]])).toBeUndefined();
});

test.each([
  ['replicas that agree are one row', '0 gets a, 1 gets a, 0 gets b, 1 gets b', 'a on 0,1; b on 0,1'],
  ['a value that comes back is another row', '0 gets a, 0 gets b, 0 gets a, 1 gets a', 'a on 0,1; b on 0; a on 0'],
  [
    'another statement makes no replay',
    '1 gets a, 1 gets b, 1 restores a, 1 copies b',
    'a on 1; b on 1; a on 1; b on 1',
  ],
  ['a restart with a replay is no row', '1 gets a, 1 gets b, 1 restores a, 1 gets b', 'a on 1; b on 1,1'],
  [
    'a restore after which a server goes another way is a row',
    '1 gets a, 1 restores, 1 gets c',
    'a on 1; none on 1; c on 1',
  ],
  [
    'a restore from which the reader answers is a row',
    '0 gets a, 1 gets a, 1 restores, 0 restores',
    'a on 0,1; none on 0',
  ],
])('%s', (_, changes, rows) => {
  const last = [];
  const holdings = changes.split(', ').map((change, event) => {
    const [node, verb, whole] = change.split(' ');
    const before = last[node];
    last[node] = whole;
    return {
      step: { event, node: Number(node) },
      path: ['.a'],
      site: verb,
      before,
      whole,
      isRestore: verb === 'restores',
    };
  });
  const joined = groupChangesOf(holdings, () => 'group', 0);
  expect(
    joined.map(({ whole = 'none', replicas }) => `${whole} on ${replicas.map(({ step }) => step.node)}`).join('; '),
  ).toBe(rows);
});

test.each([
  [undefined, '"a"', 'none → "a"'],
  ['"abcd0123456789"', '"abcd01234567890123456789"', '"…3456789" → "…34567890123456789"'],
  [`"${'x'.repeat(30)}a${'x'.repeat(9)}"`, `"${'x'.repeat(40)}"`, '"…xxxxxxxaxxxxxxxxx" → "…xxxxxxxxxxxxxxxxx"'],
  [
    `"${'x'.repeat(30)}" (length 90)`,
    `"${'x'.repeat(30)}" (length 99)`,
    '"…xxxxxxxxxx" (length 90) → "…xxxxxxxxxx" (length 99)',
  ],
  [struct({ Value: '"a"', Version: '2' }), struct({ Value: '"a"', Version: '1' }), '{Version: 2} → {Version: 1}'],
])('a change shows what differs: %#', (old, value, text) => {
  expect(showEnds(old, value).join(' → ')).toBe(text);
});

test.each([
  ['a list of words', list('"on"', '"on"', '"on"', '"off"'), ['a[0-2] = "on", [3] = "off"']],
  ['a field', map({ 1: struct({ Data: map({}), Phase: '2' }) }), ['Phase[1] = Pulling']],
  ['a map of the shards that are there', map({ 0: map({}), 2: map({}) }), ['a has 0,2']],
  ['a list of shards', list('3', '1'), ['a has 1,3']],
  ['no table of clerks', map({ 1: '1', 77: '1' }), []],
  ['no configuration', struct({ Num: '1', Shards: list('1', '1', '1', '1'), Groups: map({}) }), []],
])('the states of four shards are found in %s', (_, value, texts) => {
  const root = noVariables();
  applyChange(root, [['.a'], value, 0], 1);
  const { tables } = shardVariablesIn(root, 4, () => true);
  expect(tables.map((table) => describeStates(table, new Map([['2', 'Pulling']])))).toEqual(texts);
});

test.each([
  ['const (\n A T = iota + 1 // (first)\n B\n)\ns.state = B', { 1: 'A', 2: 'B' }],
  ['const (\n OK = "OK"\n A = iota\n B\n)\nif kv.state[i] != A {', { 1: 'A', 2: 'B' }],
  ['enum S { A, B = 5, C }\nconst s = { state: S.A };', { 0: 'A', 5: 'B', 6: 'C' }],
  ['const (\n A = 1 << iota\n B\n)\ns.state = B', {}],
  ['const (\n A = iota\n)\ns.role = A', {}],
  ['const (\n A = 1\n Retries = 3\n)\ns.state = A', { 1: 'A' }],
  ['const (\n A = iota\n)\nconst (\n B = iota\n)\ns.state = A\nt.state = B', {}],
])('a number has a name only if the source is clear: %j', (source, names) => {
  expect(Object.fromEntries(constantNames([source], 'state'))).toEqual(names);
});

test.each([
  [['kv.shards[3].Data["k"]'], 'Data["k"]'],
  [['kv.shards[3].Data["k"]', 'kv.out[7][3].Data["k"]'], 'shards[3].Data["k"]'],
  [['kv.seen["1234567890123456:17"]'], 'seen["1234…:17"]'],
  [['kv.seen["123456789012"]'], 'seen["123456789012"]'],
  [['seen[1234567890123456]', 'seen[1234567890123457]'], 'seen[1234567890123456]'],
])('the first of %j is called %s', (paths, name) => {
  expect(shortPath(pathOf(paths[0]), paths.map(pathOf))).toBe(name);
});

test.each([
  [{ current: 4 }, 'config 4'],
  [{ pending: 5, config: 4 }, 'pending 5, config 4'],
])('the configurations %j are told as %s', (numbers, told) => {
  const all = Object.entries(numbers).map(([name, text]) => ({ path: pathOf(name), num: { text } }));
  expect(describeConfigurations(all)).toBe(told);
});

/** In each event, the server gets one of these values and answers at once. */
function runOfPuts(puts): RecordedRun {
  return new RecordedRun({
    ...runWith([]).record,
    messages: puts.map((_, at) => ({
      from: 1,
      to: 0,
      method: 'Put',
      args: 2 * at,
      value: 2 * at + 1,
      sent: at,
      arrived: at,
      replied: at,
    })),
    texts: puts.flatMap(([value, err = 'OK']) => [JSON.stringify({ key: 'next', value }), JSON.stringify({ err })]),
  });
}

test('a push that was refused has not brought a value', () => {
  const run = runOfPuts([['text', 'ErrNotReady'], ['text']]);
  const change = { step: { node: 0, event: 1 }, value: '"text"' };
  expect(carrierOf(run, change, { since: -1, isOfClerk: () => false }).left).toBe(1);
});

const everyMs = (ms: number) => Array.from({ length: 120_000 / ms }, (_, at) => at * ms);

test.each([
  ['five seconds after a call with many tries', [{ calledMs: 2_000, sentMs: everyMs(100) }], 0, 7_000],
  ['later if the tries are slow', [{ calledMs: 2_000, sentMs: everyMs(4_000) }], 0, 18_000],
  ['after the last fault', [{ calledMs: 2_000, sentMs: everyMs(100) }], 9_000, 14_000],
  ['after a slow call has returned', [{ calledMs: 2_000 }, { calledMs: 0, returnedMs: 30_000 }], 0, 38_000],
  ['although other clerks go on', [{ calledMs: 2_000 }, { calledMs: 119_990 }], 0, 10_000],
  ['nowhere if no call hangs', [{ calledMs: 119_990 }], 0, undefined],
])('the window of a hang ends %s', (_, calls, lastFaultMs, endMs) => {
  expect(endOfHangWindow(calls, lastFaultMs, 120_000)).toBe(endMs);
});
