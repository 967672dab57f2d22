import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { folderWith, reportedRuns } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { labConfig } from '../../tiny-lab.ts';

const SEED = 6824;
const TYPES = 80;
const VALUES = 6;

/** A type in Go, with its values as expressions of a test. */
const type = (go, values, more = {}) => ({ go, values, ...more });
const json = (values) => values.map((value) => JSON.stringify(value));
const integer = (value) => (Number.isSafeInteger(Number(value)) ? String(value) : `${value}n`);
const int64 = fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n);
const text = fc.string({ unit: 'binary', maxLength: 6 });
const POINT = fc.tuple(fc.nat(9), fc.nat(9)).map((both) => `"${both.join(':')}"`);

const LEAVES = [
  type('bool', json(fc.boolean())),
  type('int', fc.integer().map(String)),
  type('int64', int64.map(integer)),
  type('uint64', fc.bigInt(0n, 2n ** 64n - 1n).map(integer)),
  type('float64', json(fc.double({ noNaN: true, noDefaultInfinity: true }).filter((value) => !Object.is(value, -0)))),
  type('string', json(fc.oneof(text, fc.constantFrom('<&>', '"\\\n', 'a\udcffb')))),
  type('[]byte', json(fc.uint8Array({ maxLength: 5 }).map((bytes) => bytes.toBase64()))),
  type('time.Duration', fc.nat().map(String)),
  type('time.Time', json(fc.constant('2027-01-02T03:04:05Z'))),
  type('uuid.UUID', json(fc.uuid())),
  type('*big.Int', fc.bigInt().map(integer)),
  type('Point', POINT),
  type(
    'Streamed',
    fc.nat().map((value) => `[${value}]`),
  ),
];
const KEYS = [
  type('string', json(text)),
  type('int64', json(int64.map(String))),
  type('Point', POINT),
  type('uuid.UUID', json(fc.uuid())),
];

/** Each gives a field's declaration, and its part of an object. */
const FIELDS = [
  ({ go, values }) =>
    type(
      `ViewID ${go}`,
      values.map((value) => `viewID: ${value}`),
    ),
  ({ go, values }) =>
    type(
      `OK ${go}`,
      values.map((value) => `ok: ${value}`),
    ),
  ({ go, values }) =>
    type(
      `Größe ${go}`,
      values.map((value) => `größe: ${value}`),
    ),
  ({ go, values }) =>
    type(
      `Tagged ${go} \`json:"Other_Name"\``,
      values.map((value) => `Other_Name: ${value}`),
    ),
  ({ go, values }) =>
    type(
      `Inner struct{ Depth ${go} } \`json:",embed"\``,
      values.map((value) => `depth: ${value}`),
    ),
  () =>
    type(
      'Quoted int64 `json:",string"`',
      int64.map((value) => `quoted: "${value}"`),
    ),
  () => type('Maybe int `json:",omitempty"`', fc.constantFrom('...{}', 'maybe: 3')),
  () =>
    type(
      'Header',
      fc.nat().map((value) => `term: ${value}`),
    ),
];

const { any: ANY_TYPE } = fc.letrec((tie) => ({
  any: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(...LEAVES),
    tie('any').map(({ go, values }) =>
      type(
        `[]${go}`,
        fc.array(values, { maxLength: 3 }).map((items) => `[${items}]`),
      ),
    ),
    tie('any').map(({ go, values }) => type(`*${go}`, fc.oneof(values, fc.constant('null')))),
    fc.tuple(fc.constantFrom(...KEYS), tie('any')).map(([key, item]) =>
      type(
        `map[${key.go}]${item.go}`,
        fc
          .array(fc.tuple(key.values, item.values), { maxLength: 2 })
          .map((entries) => `{ ${entries.map(([name, value]) => `[${name}]: ${value}`)} }`),
      ),
    ),
    fc.tuple(fc.shuffledSubarray(FIELDS, { minLength: 1, maxLength: 4 }), tie('any')).map(([makers, inner]) => {
      const fields = makers.map((make) => make(inner));
      return type(
        `struct { ${fields.map(({ go }) => go).join('; ')} }`,
        fc.tuple(...fields.map(({ values }) => values)).map((parts) => `{ ${parts} }`),
      );
    }),
  ),
}));

const types = [...LEAVES, ...(await fc.sample(ANY_TYPE, { seed: SEED, numRuns: TYPES }))];

const CODE = `package mirror

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"math/big"
	"time"
	"uuid"

	"course/lab"
)

type Header struct{ Term int }

type Point struct{ x, y int }

func (p Point) MarshalText() ([]byte, error) { return fmt.Appendf(nil, "%d:%d", p.x, p.y), nil }
func (p *Point) UnmarshalText(text []byte) error {
	_, err := fmt.Sscanf(string(text), "%d:%d", &p.x, &p.y)
	return err
}

type Streamed struct{ items []int }

func (s Streamed) MarshalJSONTo(to *jsontext.Encoder) error { return json.MarshalEncode(to, s.items) }
func (s *Streamed) UnmarshalJSONFrom(from *jsontext.Decoder) error { return json.UnmarshalDecode(from, &s.items) }

type Node struct{ count int64 }

func MakeNode(lab.Env) *Node { return &Node{count: 1 << 62} }

func (n *Node) Next() int64 { n.count++; return n.count }
func (n *Node) Same() int64 { return n.count + 1 }
func (n *Node) Empty() ([]int, map[string]int, *int) { return nil, nil, nil }
func (n *Node) Fail() error { return errors.New("no") }
${types.map(({ go }, at) => `func (n *Node) Echo${at}(value ${go}) ${go} { return value }`).join('\n')}
`;

const labWith = (tests) => `import assert from 'node:assert/strict';
import { defineLab } from 'labs/lab';

const lab = defineLab({
  name: 'mirror',
  title: 'Echoes',
  languages: ['go'],
  nodes: { node: { make: 'makeNode', count: 1, methods: ['next', 'same', 'empty', 'fail', ${types.map((_, at) => `'echo${at}'`)}] } },
  parts: { main: { title: 'Main', seeds: 1 } },
});
${tests.map((body, at) => `lab.test('main/t${at}', async ({ nodes: { node: [node] } }) => {\n${body}\n});`).join('\n')}`;

describe.skipIf(!hasGo())('values between Go and a test', () => {
  const code = folderWith({ 'go.mod': 'module course\n\ngo 1.27\n', 'mirror/mirror.go': CODE });
  async function runsOf(tests) {
    const cwd = folderWith({ 'grading.config.json': labConfig(), 'lab/lab.ts': labWith(tests) });
    const args = ['test', 'main', '--submission', code, '--no-bail', '--reporter', 'json'];
    const result = await labs(args, { cwd });
    expect(result.stdout, result.stderr).not.toBe('');
    return reportedRuns(result);
  }

  test(`come back unchanged (seed ${SEED})`, async () => {
    const tests = types.map(async ({ values }, at) => {
      const all = await fc.sample(values, { seed: SEED + at, numRuns: VALUES });
      return `for (const value of [${all}]) assert.deepEqual(await node.echo${at}(value), value);`;
    });
    const runs = await runsOf(await Promise.all(tests));
    const failures = runs.flatMap(({ failure }, at) => (failure ? { type: types[at].go, ...failure } : []));
    expect([runs.length, failures]).toEqual([types.length, []]);
  });

  test('never fail correct code for a large integer', async () => {
    const TWO = 'const [a, b] = [await node.next(), await node.next()];';
    const cases = [
      [`${TWO} assert.equal(new Set([a, b]).size, 2); assert.ok(0 < a && a < b);`, 'passed'],
      [`${TWO} assert.equal(await node.echo2(b), b); assert.equal(JSON.stringify([b]), \`[\${b}]\`);`, 'passed'],
      ['assert.equal(await node.echo2(2 ** 60), 2 ** 60);', 'passed'],
      ['assert.notEqual(await node.same(), await node.same());', 'failed'],
      [`${TWO} assert.equal(b, a + 1);`, 'inconclusive'],
      [`${TWO} assert.equal(Math.max(a, b), b);`, 'inconclusive'],
      ["assert.equal(typeof (await node.next()), 'number');", 'inconclusive'],
      ['assert.ok(Number.isInteger(await node.next()));', 'inconclusive'],
      [`${TWO} assert.notEqual(Number(a), Number(b));`, 'inconclusive'],
      ["await node.next(); assert.equal(typeof Number('1'), 'string');", 'failed'],
      ['assert.deepEqual(await node.empty(), [[], {}, null]);', 'passed'],
    ];
    expect((await runsOf(cases.map(([body]) => body))).map(({ status }) => status)).toEqual(
      cases.map(([, status]) => status),
    );
  });

  test('are refused if nothing of them would arrive', async () => {
    const [{ status, failure }] = await runsOf(['await node.fail();']);
    expect([status, failure.message]).toEqual([
      'crashed',
      expect.stringContaining('errors.errorString has no exported field'),
    ]);
  });
});
