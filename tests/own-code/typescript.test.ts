import { beforeAll, expect, test } from 'vitest';
import { asValue, fieldsOf } from '../../src/failures/own-code/variable.ts';
import { showPath, showValue } from '../../src/harness/nodes/variables/value.ts';
import { folderWith } from '../cli/labs.ts';
import { pageDataOf, type SeenRun, writersIn } from './page-data.ts';

const PROGRAM = `
const LIMIT = 3;
let count = 0;
const byKey = new Map([['a', { list: [] }]]);
class Store {
  #seen = new Set();
  table = {};
  late = null;
  stop = new AbortController();
  weak = new WeakMap();
  get trap() { throw new Error('a getter has run'); }
  proxy = new Proxy({}, { ownKeys() { throw new Error('a trap has run'); } });
  async add(n) {
    this.#seen.add(n);
    this.stop.abort('enough');
    this.#seen.delete(n - 2);
    this.table['key ' + n] = n;
    delete this.table?.['key 1'];
    this.late = await new Promise((resolve) => setTimeout(resolve, 1, n));
  }
}
function makeCounter() {
  let sum = 0;
  const pair = { left: 0, right: 0, get trap() { throw new Error('a getter has run'); } };
  pair.self = pair;
  return { add(n) {
    sum += n;
    [pair.left] = [n];
    Object.assign(pair, { right: -n });
  } };
}
const store = new Store();
const counter = makeCounter();
require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  if (count < LIMIT) {
    count++;
    store.add(count);
    counter.add(count);
    byKey.get('none')?.list.push(count);
    byKey.get('a')?.list.push(count);
  }
  outer: for (let i = 0; i < 5000; i++) if (i < 4999) continue outer;
  const type = body.type === 'echo' ? 'echo_ok' : 'init_ok';
  console.log(JSON.stringify({ src: dest, dest: src, body: { ...body, type, in_reply_to: body.msg_id } }));
});
`;

let seen: SeenRun;
beforeAll(async () => {
  seen = await pageDataOf('1/echo@1', folderWith({ 'echo.js': PROGRAM }));
});

test('variables of modules, closures and private fields are read, and no code of the program runs for it', () => {
  const fields = fieldsOf(seen.code.variables.at(0, Number.POSITIVE_INFINITY));
  expect(fields.map(([path, variable]) => `${showPath(path)} ${showValue(asValue(variable))}`)).toMatchInlineSnapshot(`
    [
      "count 3",
      "byKey {"a": {list: [1, 2, 3]}}",
      "store.table {"key 2": 2, "key 3": 3}",
      "store.late 3",
      "store.stop.signal.aborted true",
      "store.stop.signal.reason "enough"",
      "store.stop.signal.onabort null",
      "store.proxy a proxy",
      "store.#seen {2: true, 3: true}",
      "sum 6",
      "pair.left 3",
      "pair.right -3",
      "pair.self → pair",
    ]
  `);
});

test('each value has the statement that wrote it', () => {
  const names = ['count', 'byKey', '#seen[3]', '#seen[1]', 'table["key 3"]', 'late', 'sum', 'left', 'right'];
  expect(writersIn(seen, Number.POSITIVE_INFINITY, names)).toMatchInlineSnapshot(`
    {
      "#seen[1]": "this.#seen.delete(n - 2);",
      "#seen[3]": "this.#seen.add(n);",
      "byKey": "byKey.get('a')?.list.push(count);",
      "count": "count++;",
      "late": "this.late = await new Promise((resolve) => setTimeout(resolve, 1, n));",
      "left": "[pair.left] = [n];",
      "right": "Object.assign(pair, { right: -n });",
      "sum": "sum += n;",
      "table["key 3"]": "this.table['key ' + n] = n;",
    }
  `);
});

test('a step that loops keeps its first and its last statements', () => {
  const ran = seen.code.ranIn(seen.record.steps.findLast(({ told }) => told === 'call') ?? seen.record.steps[0]!);
  expect(ran.length).toBeLessThanOrEqual(512);
  expect(ran.filter(({ isAfterGap }) => isAfterGap)).toHaveLength(1);
  expect([ran.at(0), ran.at(-1)].map((each) => each && seen.code.textOf(each.statement).slice(0, 11))).toEqual([
    'const { src',
    'console.log',
  ]);
});
