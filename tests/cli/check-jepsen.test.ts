import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { checkFile } from '../../src/cli/check/run-check.ts';
import { labs } from './in-process.ts';
import { folderWith } from './labs.ts';

function judge(content: string | Buffer, options: Parameters<typeof checkFile>[1] = {}) {
  const path = join(folderWith({}), 'history');
  writeFileSync(path, content);
  return checkFile(path, options);
}

/** The outcome, the model and the anomaly. */
async function check(...question: Parameters<typeof judge>): Promise<string> {
  const { subject, checked } = await judge(...question);
  return `${checked.outcome} ${subject.id} ${checked.anomaly ?? ''}`.trimEnd();
}

/** An event, with its value in EDN. */
type Event = readonly [process: number | ':nemesis', type: string, f: string, value: string];

const call = (process: number, f: string, value = 'nil'): Event[] => [[process, 'invoke', f, value]];
const ended =
  (type: string) =>
  (process: number, f: string, called = 'nil', returned = called): Event[] => [
    [process, 'invoke', f, called],
    [process, type, f, returned],
  ];
const [done, failed, timedOut] = [ended('ok'), ended('fail'), ended('info')];
const read = (process: number, value: string) => done(process, 'read', 'nil', value);
const txn = (process: number, steps: string, end = done) =>
  end(process, 'txn', `[${steps.replaceAll(/(:r \S+) (\[.*?\]|\w+)/g, '$1 nil')}]`, `[${steps}]`);
/** Operations that are all called before the first returns. */
const together = (...operations: Event[][]) => [0, 1].flatMap((at) => operations.map((events) => events[at]!));

const edn = ([process, type, f, value]: Event, at: number) =>
  `{:index ${at}, :time ${at}000, :type :${type}, :process ${process}, :f :${f}, :value ${value}${type === 'ok' || type === 'invoke' ? '' : ', :error [:timeout "no reply; {n1"]'}}`;
const asJson = (text: string) =>
  text
    .replace(/#\{(.*)\}/, '[$1]')
    .replaceAll('nil', 'null')
    .replaceAll(/:([\w-]+)/g, '"$1"')
    .replaceAll(' ', ',');
const json = ([process, type, f, value]: Event) =>
  `{"type":"${type}","f":"${f}","value":${asJson(value)},"process":${asJson(`${process}`)}}`;
const columns = ([process, type, f, value]: Event) =>
  `${process}\t:${type}\t:${f}\t${value}${type === 'info' ? '\tindeterminate: no reply ]\n  at n1' : ''}`;
const historyEdn = (...operations: Event[][]) => operations.flat().map(edn).join('\n');

const FORMS: Record<string, (events: Event[]) => string | Buffer> = {
  'history.edn': historyEdn,
  'history.edn with records': (events) => events.map((each, at) => `#jepsen.history.Op${edn(each, at)}\n`).join(''),
  'history.txt': (events) => events.map(columns).join('\n'),
  'jepsen.log': (events) =>
    ['jepsen.core: Running test', ...events.map((each) => `jepsen.print: ${columns(each)}`)]
      .map((text) => `2026-02-03 10:11:12,131{GMT}\tINFO\t[jepsen worker 0] ${text}\n`)
      .join(''),
  'Maelstrom’s console': (events) =>
    events.map((each) => `INFO [2026-02-03 10:11:12,131] jepsen worker 0 - jepsen.util ${columns(each)}\n`).join(''),
  'a vector of Knossos': (events) => `; a comment\n[${events.map(edn).join('\n ; {another\n ')}]`,
  'a list, pretty-printed': (events) => `(${events.map(edn).join('\n').replaceAll(', ', ',\n  ')})`,
  'a JSON array in one line': (events) => `[${events.map(json).join(',')}]`,
  'JSON lines with a byte order mark': (events) => `\uFEFF${events.map(json).join('\r\n')}`,
  'UTF-16, from PowerShell': (events) => Buffer.from(`\uFEFF${events.map(edn).join('\r\n')}`, 'utf16le'),
};

const STALE = [done(0, 'write', '3'), read(1, 'nil')];
const WRITE_SKEW = together(txn(0, '[:append 9 1] [:r 8 nil]'), txn(1, '[:append 8 1] [:r 9 nil]'));
const STRICT = 'strict-serializability';

const HISTORIES: [title: string, verdict: string, ...Event[][]][] = [
  ['a register', 'ok cas-register', done(0, 'write', '3'), read(1, '3')],
  ['a value that vanishes', 'illegal cas-register stale-read', ...STALE],
  ['a swap', 'ok cas-register', done(0, 'write', '1'), done(1, 'cas', '[1 2]'), read(0, '2')],
  ['a swap of another value', 'illegal cas-register no-order', done(0, 'write', '1'), done(1, 'cas', '[3 2]')],
  [
    'a failed swap, read',
    'illegal cas-register phantom',
    done(0, 'write', '1'),
    failed(1, 'cas', '[1 2]'),
    read(0, '2'),
  ],
  ['a swap that fails with the right value', 'ok cas-register', done(0, 'write', '1'), failed(1, 'cas', '[1 2]')],
  ['a late effect of :info', 'ok cas-register', timedOut(1, 'write', '2', ':timed-out'), read(0, 'nil'), read(0, '2')],
  [
    'an effect that is undone',
    'illegal cas-register stale-read',
    timedOut(1, 'write', '2'),
    read(0, '2'),
    read(0, 'nil'),
  ],
  ['a write without an end', 'ok cas-register', call(1, 'write', '2'), read(0, '2')],
  ['a nemesis', 'ok cas-register', [[':nemesis', 'info', 'start-partition', '"half"']], read(0, 'nil')],
  [
    'independent keys',
    'ok cas-register',
    done(0, 'write', '[5 1]'),
    done(0, 'cas', '[5 [1 2]]'),
    done(0, 'read', '[6 nil]'),
  ],
  [
    'a value of another key',
    'illegal cas-register phantom',
    done(0, 'write', '[5 1]'),
    done(0, 'read', '[6 nil]', '[6 1]'),
  ],
  [
    'pairs as values',
    'illegal cas-register stale-read',
    done(0, 'write', '[5 1]'),
    done(0, 'write', '[6 1]'),
    read(0, '[5 1]'),
  ],
  ['64 bits', 'illegal cas-register phantom', done(0, 'write', '9007199254740993'), read(0, '9007199254740992')],
  ['a lock that two have', 'illegal lock no-order', done(0, 'acquire'), done(1, 'acquire')],
  ['a release under a new process number', 'ok lock', timedOut(0, 'acquire'), done(5, 'release'), done(1, 'acquire')],
  ['independent locks', 'ok lock', done(0, 'acquire', '[1 nil]'), done(1, 'acquire', '[2 nil]')],
  ['a queue', 'ok queue', together(done(0, 'enqueue', '1'), done(1, 'enqueue', '2')), done(0, 'dequeue', 'nil', '2')],
  [
    'overtaking',
    'illegal queue no-order',
    done(0, 'enqueue', '1'),
    done(1, 'enqueue', '2'),
    done(0, 'dequeue', 'nil', '2'),
  ],
  ['appends', `ok ${STRICT}`, txn(0, '[:r 1 nil] [:append 1 1] [:append 1 2] [:r 1 [1 2]]')],
  ['an untouched list', `ok ${STRICT}`, txn(0, '[:r 1 nil]'), txn(0, '[:r 1 []]')],
  ['write skew', `illegal ${STRICT} G2-item`, WRITE_SKEW],
  ['an aborted read', `illegal ${STRICT} G1a`, txn(0, '[:append 1 1]', failed), txn(1, '[:r 1 [1]]')],
  ['a read of an :info', `ok ${STRICT}`, txn(0, '[:r 2 nil] [:append 1 1]', timedOut), txn(1, '[:r 1 [1]]')],
  ['an intermediate read', `illegal ${STRICT} G1b`, together(txn(0, '[:w :x 1] [:w :x 2]'), txn(1, '[:r :x 1]'))],
  ['a circle of reads', `illegal ${STRICT} G1c`, together(txn(0, '[:w 1 1] [:r 2 1]'), txn(1, '[:w 2 1] [:r 1 1]'))],
  ['a stale transaction', `illegal ${STRICT} G-single-realtime`, txn(0, '[:w 1 1]'), txn(1, '[:r 1 nil]')],
  ['registers in transactions', `ok ${STRICT}`, txn(0, '[:w 1 7] [:r 1 7]')],
  ['independent transactions', `ok ${STRICT}`, done(0, 'txn', '[1 [[:w :x 7]]]'), done(0, 'txn', '[2 [[:r :x nil]]]')],
  ['a value that nobody wrote', `illegal ${STRICT} phantom`, txn(0, '[:w :y 5]'), txn(0, '[:r :y 6]')],
  ['a read of its own later append', `illegal ${STRICT} internal`, txn(0, '[:r 1 [4]] [:append 1 4]')],
  ['a slow broadcast', 'ok eventual-set', done(0, 'broadcast', '1'), read(1, '[]'), read(1, '[1]')],
  ['a lost element', 'illegal eventual-set lost', done(0, 'add', '1'), done(0, 'add', '2'), read(1, '#{2}')],
  [
    'an element that was seen once',
    'illegal eventual-set lost',
    timedOut(0, 'add', '1'),
    read(1, '[1]'),
    read(1, '[]'),
  ],
  ['a refused element', 'illegal eventual-set phantom', failed(0, 'add', '1'), read(1, '[1]')],
  ['a set that is never read', 'unknown eventual-set', done(0, 'add', '1')],
  ['a counter', 'ok eventual-counter', done(0, 'add', '2'), timedOut(1, 'add', '3'), read(0, '2'), read(0, '5')],
  ['a counter that lags', 'illegal eventual-counter wrong-sum', done(0, 'add', '2'), read(0, '0'), read(0, '2')],
  [
    'ids',
    'ok unique-ids',
    done(0, 'generate', 'nil', '1923296156397173255'),
    done(1, 'generate', 'nil', '1923296156397173256'),
  ],
  ['an id twice', 'illegal unique-ids dup', done(0, 'generate', 'nil', '[1 2]'), done(1, 'generate', 'nil', '[1 2]')],
];

test.each(HISTORIES)('in every form, %s is %s', async (_, verdict, ...operations) => {
  for (const [form, write] of Object.entries(FORMS)) expect(await check(write(operations.flat())), form).toBe(verdict);
});

test('a history can be held against any level, also by its name in Elle', async () => {
  expect(await check(historyEdn(...STALE), { model: 'sequential-consistency' })).toBe('ok sequential-consistency');
  expect(await check(historyEdn(WRITE_SKEW), { model: 'snapshot-isolation' })).toBe('ok snapshot-isolation');
  expect(await check(historyEdn(WRITE_SKEW), { model: 'serializable' })).toBe('illegal serializability G2-item');
  expect(await check(historyEdn(done(0, 'write', '3'), read(1, '3')), { model: 'register' })).toBe('ok register');
  expect(await check(historyEdn(done(0, 'cas', '[nil 3]')), { model: 'linearizability' })).toBe('ok cas-register');
});

test('a verdict that differs from that of Knossos says why', async () => {
  expect((await judge(historyEdn(...STALE))).checked.reason).toContain('Knossos accepts every read of nil');
  expect((await judge(historyEdn(read(0, '0')))).checked.reason).toContain('--initial VALUE');
});

test('registers may begin with another value than nil', async () => {
  const initial = { initial: '0' };
  expect(await check(historyEdn(read(0, '0')), initial)).toBe('ok cas-register');
  expect(await check(historyEdn(txn(0, '[:r :x 0] [:r :y 0]')), initial)).toBe(`ok ${STRICT}`);
  expect(await check(historyEdn(done(0, 'write', '1'), read(0, '0')), initial)).toBe('illegal cas-register stale-read');
});

test('a counter that answers with a string is illegal, and not malformed', async () => {
  expect(await check(historyEdn(done(0, 'add', '1'), read(0, '"1"')), { model: 'counter' })).toBe(
    'illegal counter no-order',
  );
});

test('completions alone say nothing about the real time between processes', async () => {
  const readBy = (process: number) =>
    `[{:process 0 :type :ok :value [[:w :x 1]]} {:process ${process} :type :ok :value [[:r :x nil]]}]`;
  expect(await check(readBy(1))).toBe(`ok ${STRICT}`);
  expect(await check(readBy(0))).toMatch(/^illegal/);
});

test('in a counter of Maelstrom only the final reads count, and they must be an exact sum', async () => {
  const before = historyEdn(done(0, 'add', '2'), timedOut(1, 'add', '-3'), read(0, '0'));
  const endingWith = (sum: string) => before + historyEdn(read(0, sum)).replaceAll('}', ', :final? true}');
  expect(await check(endingWith('-1'))).toBe('ok eventual-counter');
  expect(await check(endingWith('1'))).toBe('illegal eventual-counter wrong-sum');
});

test('the folder of a test, and its results, stand for its history', async () => {
  const cwd = folderWith({ 'store/latest/history.edn': historyEdn(...STALE), 'store/latest/results.edn': '{}' });
  const { exitCode, stdout } = await labs(['check', 'store/latest'], { cwd });
  expect(`${exitCode}: ${stdout}`).toContain(
    '1: illegal  linearizability of a cas-register (stale-read): store/latest/history.edn',
  );
  for (const path of ['store', 'store/latest/results.edn']) {
    expect((await checkFile(join(cwd, path), {})).checked.outcome).toBe('illegal');
  }
});

test('the reason names the write that the witness shows', async () => {
  const { checked } = await judge(
    historyEdn(done(1, 'write', '2'), done(2, 'write', '2'), done(0, 'write', '1'), read(3, '2')),
  );
  expect(checked.reason).toContain(`shows what ${checked.witness[0]?.operation} wrote`);
});

test('our own JSON may be an array with a byte order mark, comments and a last comma', async () => {
  const write = '{"client":"a","call":0,"return":1,"op":"write","key":"x","value":1}';
  const stale = '{"client":"b","call":2,"return":3,"op":"read","key":"x","value":null}';
  const { subject, checked } = await judge(`\uFEFF[\n${write},\n// too late\n${stale},\n]`);
  expect([subject.id, checked.outcome, ...checked.witness.map(({ line }) => line)]).toEqual([
    'linearizability',
    'illegal',
    2,
    4,
  ]);
});

describe('a history that makes no sense is the user’s error, with its line', () => {
  const first = `${historyEdn(read(0, 'nil'))}\n`;
  test.each([
    [`${first}{:type :ok`, 'line 3: expected an event of Jepsen'],
    [`${first}{:type :okay, :f :read, :process 0}`, 'line 3: expected an event of Jepsen'],
    [`${first}Exception in thread`, 'line 3: expected an event of Jepsen'],
    [`${first}{:type :ok, :f :read, :process 7}`, 'line 3: expected an :invoke of process 7 first'],
    [first + historyEdn(done(0, 'dance')), 'line 3: expected operations of one object: read, write, cas'],
    [first + historyEdn(done(0, 'cas', '4')), 'line 3: expected [old new] as the value of a :cas'],
    [historyEdn(done(0, 'txn', '4')), 'line 1: expected a transaction'],
    ['0\t:invoke\t:read\tnil\n0 ok read 1', 'line 2: expected a process, a type, an operation and a value'],
  ])('%#', async (text, message) => {
    await expect(check(text)).rejects.toMatchObject({ exitCode: 2, message: expect.stringContaining(message) });
  });
});

describe('a history in which no operation has succeeded', () => {
  const oldLog = (...events: string[]) => events.map((event) => `INFO  jepsen.util - 0\t${event}\n`).join('');
  const access = (end: string) => `{"client": 1, "call": 1, "op": "write", "key": "x", "value": 1${end}}\n`;
  const FAILED_CAS = [':invoke\t:cas\t[1 2]', ':fail\t:cas\t[1 2]'];

  test.each([
    ['of Jepsen', historyEdn(failed(0, 'write', '1'), timedOut(1, 'read')), `\n${historyEdn(done(2, 'write', '2'))}`],
    ['of transactions', historyEdn(txn(0, '[:append 9 1]', failed)), `\n${historyEdn(txn(1, '[:append 8 1]'))}`],
    [
      'in JSON lines',
      access(', "return": 2, "aborted": true'),
      access(', "return": 3').replace('"client": 1', '"client": 2'),
    ],
    [
      'in an old log',
      oldLog(':invoke\t:read\tnil', ':fail\t:read\t:timed-out', ...FAILED_CAS),
      oldLog(':invoke\t:write\t1', ':ok\t:write\t1'),
    ],
  ])('is legal, with a remark that one success removes: %s', async (_, history, success) => {
    const remark = expect.stringContaining('no operation has succeeded');
    expect((await judge(history)).checked).toMatchObject({ outcome: 'ok', reason: remark });
    expect((await judge(history + success)).checked).toMatchObject({ outcome: 'ok', reason: undefined });
  });
});
