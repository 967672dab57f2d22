import { spawnSync } from 'node:child_process';
import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { checkFile } from '../../src/cli/check/run-check.ts';
import { folderWith } from './labs.ts';

type Options = Parameters<typeof checkFile>[1];

/** The outcome, the model and the anomaly; or the refusal. */
function check(content: string, options: Options = {}): Promise<string> {
  const path = join(folderWith({ history: content }), 'history');
  return checkFile(path, options).then(
    ({ subject, checked }) => `${checked.outcome} ${subject.id} ${checked.anomaly ?? ''}`.trimEnd(),
    (error) => `${error.exitCode}: ${error.message.replace(`${path}, `, '')}`,
  );
}

/** `read nil → 1 | write 2 → fail`: operations one after the other. Without an arrow, the `ok` repeats the value. */
function history(text: string): string {
  const events = text.split(' | ').flatMap((operation, process) => {
    const [, f, called, result = called] = /^(\S+) (.*?)(?: → (.*))?$/.exec(operation) ?? [];
    const [type, value] = result === 'fail' || result === 'info' ? [result, called] : ['ok', result];
    const event = (type: string, value = '') => `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}\n`;
    return [event('invoke', called), event(type, value)];
  });
  return events.join('');
}

const TRANSFER = 'transfer {:from 0, :to 1, :amount 3}';
const FORKED = 'write [[:w 0 1]] | write [[:w 1 1]] | read [[:r 0 nil] [:r 1 nil]] → [[:r 0 1] [:r 1 nil]]';

test.each<[string, string, Options?]>([
  [
    'txn [[:append :x 1]] → fail | txn [[:append :x 2] [:r :x nil]] → [[:append :x 2] [:r :x [1 2]]]',
    'illegal read-committed G1a',
    { model: 'read-committed' },
  ],
  [
    'txn [[:append :x 1] [:append :y 1] [:r :y nil]] → [[:append :x 1] [:append :y 1] [:r :y [2 1]]] | txn [[:append :y 2] [:append :x 2] [:r :x nil]] → [[:append :y 2] [:append :x 2] [:r :x [1 2]]]',
    'illegal read-uncommitted G0',
    { model: 'read-uncommitted' },
  ],
  ['append [[:append 1 1]] | read [[:r 1 nil]] → [[:r 1 [1]]]', 'ok strict-serializability'],
  ['txn [[:w 1 1]] | txn [[:r 1 nil]]', 'ok strong-session-serializability', { model: 'strong-session-serializable' }],

  ['write #{1 2 3} | read nil → #{3 1 2}', 'ok cas-register'],
  ['write #{1 2} | cas [#{2 1} {:a 1, :b 2}] | read nil → {:b 2, :a 1}', 'ok cas-register'],
  ['write [1 2 3] | read nil → [3 1 2]', 'illegal cas-register phantom'],
  ['write [1 2 3] | read nil → #{1 2 3}', 'illegal cas-register phantom'],
  ['write :a | read nil → "a"', 'illegal cas-register phantom'],
  ['read nil → :empty', 'ok cas-register', { initial: 'empty' }],
  ['write 1 → nil | read nil → 1', 'ok cas-register'],
  ['txn [[:w :x #{1 2}]] | txn [[:r :x nil]] → [[:r :x #{2 1}]]', 'ok strict-serializability'],
  ['generate nil → #{1 2} | generate nil → #{2 1}', 'illegal unique-ids dup'],

  ['read nil → {0 10, 1 10}', 'ok bank'],
  [`read nil → {0 5, 1 5} | ${TRANSFER} | read nil → {0 2, 1 8}`, 'ok bank'],
  [`read nil → {0 5, 1 5} | ${TRANSFER} | read nil → {0 2, 1 5}`, 'illegal bank wrong-total'],
  ['read nil → {0 5, 1 5}', 'illegal bank wrong-total', { totalAmount: '100' }],
  ['read nil → {0 5, 1 5} | read nil → {0 10, 1 nil}', 'illegal bank nil-balance'],
  ['read nil → {0 5, 1 5} | read nil → {0 5, 2 5}', 'illegal bank unexpected-key'],
  ['read nil → {0 -1, 1 5}', 'illegal bank negative-value'],
  ['read nil → {0 -1, 1 5}', 'ok bank', { allowNegativeBalances: true }],
  [TRANSFER, 'unknown bank'],

  [FORKED, 'ok long-fork'],
  [`${FORKED} | read [[:r 1 nil] [:r 0 nil]] → [[:r 1 1] [:r 0 nil]]`, 'illegal long-fork long-fork'],
  [`${FORKED} | read [[:r 1 nil] [:r 0 nil]] → [[:r 1 1] [:r 0 1]]`, 'ok long-fork'],

  [
    'add [0 1] | add [1 2] | read [0 nil] → [0 #{1}] | read [1 nil] → [1 #{2}]',
    'ok eventual-set',
    { model: 'set-full' },
  ],
  ['add [0 1] | add [1 2] | read [0 nil] → [0 #{1}] | read [1 nil] → [1 #{}]', 'illegal eventual-set lost'],
  ['add [0 1] | read nil → [0 #{1}] | read nil → info', 'ok eventual-set'],
  ['add [0 1] | add [0 2] | read nil → [[0 1] [0 2]]', 'ok eventual-set', { model: 'set' }],
  ['add 1 | add 1', 'ok eventual-counter'],
  ['add 2 → info | add -1 → info | read nil → 2 | add 1 | read nil → 0 | read nil → 3', 'ok eventual-counter'],
  ['add 2 → info | read nil → 2 | add 1 | read nil → 4', 'illegal eventual-counter wrong-sum'],

  ['enqueue 1 | enqueue 2 | enqueue 3 → info | dequeue nil → 2 | drain nil → [1 2]', 'ok total-queue'],
  ['enqueue 1 | enqueue 1 | drain nil → [1]', 'illegal total-queue lost'],
  ['enqueue 1 | drain nil → [1 2]', 'illegal total-queue phantom'],
  ['enqueue 1 | drain nil → info', 'unknown total-queue'],
])('%s is %s', async (text, expected, options) => {
  expect(await check(history(text), options)).toBe(expected);
});

test.each([
  'txn [[:append 2 1] [:r 1 nil]] → [[:append 2 1] [:append 1 [1]]]',
  'txn [[:append 2 1] [:r 1 nil]] → [[:append 2 1]]',
  'txn [[:r 1 nil]] → [[:r 2 nil]]',
  'txn [[:w 1 1]] → [[:w 1 2]]',
  'txn [7 [[:r 1 nil]]] → [8 [[:r 1 nil]]]',
  'txn [7 [[:w 1 1]]] → [7 [[:w 1 2]]]',
  'write 1 → 2',
  'cas [1 2] → [1 3]',
  'read [5 nil] → [6 1]',
  'read [5 nil] → 1',
  'add 1 → 2',
])('a completion of another request is refused with both lines: %s', async (text) => {
  expect(await check(history(text))).toMatch(/^2: line 2: expected the completion of line 1, :invoke/);
});

test('so are another operation, another failure, a second invocation, and the same in a log', async () => {
  const [call = '', end = ''] = history('write 1').split('\n');
  expect(await check(`${call}\n\n${end.replace('write', 'read')}`)).toMatchInlineSnapshot(
    `"2: line 3: expected the completion of line 1, :invoke :write 1, found ":ok :read 1""`,
  );
  expect(await check(`${call}\n${end.replace('ok', 'fail').replace('1}', '2}')}`)).toContain('completion of line 1');
  expect(await check(`${call}\n${call}`)).toContain('line 2: expected the completion of line 1');
  expect(await check('INFO  jepsen.util - 0 :invoke :write 3\nINFO  jepsen.util - 0 :ok :write 4')).toContain(
    "line 2: expected the end of process 0's open :write (line 1)",
  );
});

test.each([
  ['send [[:send 1 5]] → [[:send 1 [0 5]]]', 'kafka'],
  ['txn [[:poll]] → [[:poll {}]]', 'kafka'],
  ['echo "a" → {:echo "a"}', 'echo'],
  ['write 1 | write 2 | read nil → #{2}', 'comments'],
  ['write 1 | read 1 → [1 ["1_1" "1_0"]]', 'sequential'],
])('%s is refused as the workload %s', async (text, workload) => {
  expect(await check(history(text))).toContain(`2: labs cannot judge the workload ${workload}`);
});

test('a list that is read as a set, and options of another workload, are refused', async () => {
  expect(await check(history('txn [[:append 1 1]] | txn [[:r 1 nil]] → [[:r 1 #{1}]]'))).toContain(
    'which has no order',
  );
  expect(await check(history('write 1'), { totalAmount: '5' })).toContain('as cas-register, not as a bank');
});

test('a failure may have a remark behind its key', async () => {
  const text = history('write [5 1] → info | read [5 nil] → [5 1]');
  expect(await check(text.replace(':info, :f :write, :value [5 1]', ':info, :f :write, :value [5 :timed-out]'))).toBe(
    'ok cas-register',
  );
});

test('the nemesis may say anything, and events may be discarded', async () => {
  const nemesis = String.raw`{:process :nemesis, :type :info, :f :kill, :value [#"a{" \{ #<Thread main> {:odd}]}`;
  expect(await check(`#_${history('read nil → 5').replace('\n', ' #_')}${nemesis}\n${history('write 1')}`)).toBe(
    'ok cas-register',
  );
});

test('a file beyond the limit is refused before it is read', async () => {
  const path = join(folderWith({ history: history('write 1') }), 'history');
  truncateSync(path, 1_200_000_001);
  await expect(checkFile(path, {})).rejects.toThrow('has 1,200,000,001 bytes, and labs reads at most 1,200,000,000');
});

test('a history that does not fit into memory has no verdict', () => {
  const input = history('write 1 | read nil → 1').repeat(200_000);
  const command = ['--max-old-space-size=24', packagePath('bin', 'labs.js'), 'check', '-'];
  const { status, stderr } = spawnSync(process.execPath, command, { input, encoding: 'utf8' });
  expect(`${status} ${stderr}`).toContain('2 error: the history does not fit into the memory');
});
