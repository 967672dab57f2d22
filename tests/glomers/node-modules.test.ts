import nodeAssert from 'node:assert';
import { EventEmitter, once as nodeOnce } from 'node:events';
import { posix } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { TextDecoder as NodeTextDecoder } from '../../src/harness/nodes/prelude/web/text-decoder.ts';
import { assert } from '../../src/sdk/programs/maelstrom/released/assert.ts';
import { NodeBuffer } from '../../src/sdk/programs/maelstrom/released/buffer.ts';
import { Emitter, once } from '../../src/sdk/programs/maelstrom/released/emitter.ts';
import { paths } from '../../src/sdk/programs/maelstrom/released/paths.ts';
import { checkProperty } from '../property.ts';

/** The result of a call as JSON, or the fact that it throws. */
function outcomeOf(call: () => unknown): string {
  try {
    return JSON.stringify(call()) ?? 'nothing';
  } catch {
    return 'throws';
  }
}

const METHODS = [
  'on',
  'once',
  'off',
  'prependListener',
  'prependOnceListener',
  'removeAllListeners',
  'emit',
  'emit',
] as const;
const call = fc.tuple(fc.constantFrom(...METHODS), fc.constantFrom('x', 'x', 'error', 'newListener'), fc.nat(2));

checkProperty(
  'an EventEmitter calls its listeners as that of Node does',
  fc.property(fc.array(call, { maxLength: 12, size: 'max' }), (calls) => {
    const play = (emitter: EventEmitter): unknown[] => {
      const log: unknown[] = [];
      const listeners = [0, 1, 2].map((at) => (first: unknown) => {
        log.push(`${at} hears ${typeof first}`);
        if (at === 2) emitter.off('x', listeners[0]!);
      });
      for (const [method, name, at] of calls) {
        log.push(outcomeOf(() => emitter[method](name, listeners[at]!) === true));
        log.push(
          emitter.eventNames(),
          emitter.listenerCount(name),
          emitter.listeners(name).map((each) => listeners.indexOf(each as never)),
        );
      }
      return log;
    };
    expect(play(new Emitter() as unknown as EventEmitter)).toEqual(play(new EventEmitter().setMaxListeners(0)));
  }),
);

test('a wait for an event ends with an error, as in Node', async () => {
  const [ours, nodes] = [new Emitter(), new EventEmitter()];
  const waits = Promise.allSettled([once(ours, 'x'), nodeOnce(nodes, 'x')]);
  for (const emitter of [ours, nodes]) emitter.emit('error', 'bad');
  expect(await waits).toEqual(Array(2).fill({ status: 'rejected', reason: 'bad' }));
});

const path = fc.string({ unit: fc.constantFrom('/', '/', '.', 'a', 'b.c'), maxLength: 6 });

checkProperty(
  'paths are those of Node',
  fc.property(path, path, (a, b) => {
    const use = ({ join, dirname, basename }: typeof paths) => [
      join(a, b),
      dirname(a),
      basename(a),
      basename(`${a}b.c`, '.c'),
    ];
    expect([...use(paths), paths.resolve(a, b)]).toEqual([...use(posix), posix.resolve('/', a, b)]);
  }),
);

const text = fc.string({ unit: fc.constantFrom('a', 'F', '0', '\n', '-', 'é', '€', '😀', '\uFEFF'), maxLength: 6 });
const encoding = fc.constantFrom('utf8', 'hex', 'base64', 'base64url', 'latin1', 'ascii');

checkProperty(
  'a Buffer is that of Node',
  fc.property(text, text, encoding, fc.integer({ min: -3, max: 6 }), (a, b, name, at) => {
    const uses = (B: typeof Buffer): (() => unknown)[] => [
      () => B.from(a).toString(name, at),
      () => B.from(a.replace(/[^\0-\xff]/g, ''), name),
      () => B.from(JSON.parse(JSON.stringify(B.from(a)))),
      () => B.from(at as never),
      () => B.alloc(5, b),
      () => [B.from(a + b + a).indexOf(a || 97, at), B.from(a + b + a).lastIndexOf(a || 97, at)],
      () => [B.compare(B.from(a), B.from(b)), B.from(a).equals(B.from(b))],
      () => B.alloc(7).write(a, Math.abs(at)),
      () => B.alloc(8).writeBigInt64BE(at as never),
    ];
    expect(uses(NodeBuffer as unknown as typeof Buffer).map(outcomeOf)).toEqual(uses(Buffer).map(outcomeOf));
  }),
);

checkProperty(
  'a stream of bytes is decoded as in Node',
  fc.property(text, fc.nat(9), (whole, at) => {
    const bytes = Buffer.from(whole);
    const use = (decoder: Pick<NodeTextDecoder, 'decode'>) =>
      decoder.decode(bytes.subarray(0, at), { stream: true }) + decoder.decode(bytes.subarray(at));
    expect(use(new NodeTextDecoder())).toBe(new TextDecoder().decode(bytes));
  }),
);

test('assertions hold where those of Node hold', () => {
  const values = () => [
    ...[
      0,
      -0,
      1,
      '1',
      '',
      Number.NaN,
      null,
      undefined,
      [],
      [1],
      ['1'],
      { 0: 1 },
      { a: undefined },
      {},
      new Date(1),
      new Date(2),
    ],
    ...[new Set([1, [2]]), new Set([[2], 1]), new Map([[1, { a: 1 }]]), new Map([[1, { a: '1' }]])],
  ];
  const names = ['ok', 'equal', 'notEqual', 'strictEqual', 'notStrictEqual', 'deepEqual', 'deepStrictEqual'] as const;
  const use = (module: Record<(typeof names)[number], (a: unknown, b: never) => void>) =>
    names.flatMap((name) =>
      values().flatMap((a, row) =>
        values().flatMap((b, column) =>
          outcomeOf(() => (module[name] as (...args: unknown[]) => void)(a, name === 'ok' ? 'no' : b, 'no')) ===
          'throws'
            ? []
            : [`${name} ${row} ${column}`],
        ),
      ),
    );
  expect([use(assert), use(assert.strict)]).toEqual([use(nodeAssert), use(nodeAssert.strict)]);
});
