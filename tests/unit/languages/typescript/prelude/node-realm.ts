import vm from 'node:vm';
import { bootSeed } from '../../../../../src/harness/nodes/boot-seed.ts';
import { preludeSource } from '../../../../../src/harness/nodes/prelude-source.ts';

interface Realm {
  boot(bundle: unknown, config: string): void;
  dispatch(nowMs: number, kind: number, a: number, b: number, c: string, d: string): void;
  take(): string;
  takeNotes(): string;
}

const script = new vm.Script(preludeSource(), { filename: 'labs-prelude.js' });

/** One booted node. It evaluates JavaScript in its realm, and returns the messages that the node has sent. That code can call `nodeModule`. */
export interface NodeRealm {
  evaluate(code: string): unknown;
  realm: Realm;
}

/** @param before code that runs before the prelude, to imitate another version of Node. */
export function bootNode({ seed = 'seed', logs = false, nowMs = 0, before = '' } = {}): NodeRealm {
  const context = vm.createContext(vm.constants.DONT_CONTEXTIFY, { codeGeneration: { strings: false, wasm: false } });
  vm.runInContext(before, context);
  const realm = script.runInContext(context) as Realm;
  const bundle: unknown = vm.runInContext(
    'let nodeModule; (scope) => (({ nodeModule } = scope), { programs: { idle: () => ({ onRpc() {}, onCall() {} }) } })',
    context,
  );
  const options = { program: 'idle', options: {}, state: '', snapshot: '' };
  realm.boot(bundle, JSON.stringify({ ...options, seed: bootSeed(seed), nowMs, logs }));
  return { evaluate: (code) => vm.runInContext(code, context, { filename: 'program.js' }), realm };
}

/**
 * Source of `(value) → text`, which describes everything that a program can see of a value. The text is the same in
 * every realm.
 */
const DESCRIBE = `(() => {
  const describe = (value, seen = new Map()) => {
    if (typeof value === 'bigint') return value + 'n';
    if (typeof value === 'symbol') return String(value);
    if (typeof value === 'function') return 'function ' + value.name;
    if (Object.is(value, -0)) return '-0';
    if (typeof value === 'string') return JSON.stringify(value);
    if (typeof value !== 'object' || value === null) return String(value);
    if (seen.has(value)) return '#' + seen.get(value);
    seen.set(value, seen.size);
    const parts = [];
    const show = (item) => describe(item, seen);
    if (value instanceof Map) parts.push(...[...value].map(([key, item]) => show(key) + ' => ' + show(item)));
    if (value instanceof Set) parts.push(...[...value].map(show));
    if (value instanceof Date || value instanceof RegExp) parts.push(value instanceof Date ? value.getTime() : String(value));
    if (value instanceof ArrayBuffer) parts.push(...new Uint8Array(value), value.maxByteLength);
    if (ArrayBuffer.isView(value)) return value.constructor.name + '@' + value.byteOffset + '+' + value.byteLength + show(value.buffer);
    if (/^(Number|String|Boolean|BigInt)$/.test(value.constructor?.name)) parts.push(show(value.valueOf()));
    for (const key of Reflect.ownKeys(value)) {
      const property = Object.getOwnPropertyDescriptor(value, key);
      // A stack has other frames in each realm, and newer versions make it an accessor.
      if (key !== 'stack') parts.push(String(key) + (property.enumerable ? ': ' : '~: ') + show(value[key]));
    }
    return (value.constructor?.name ?? 'null') + Object.prototype.toString.call(value) + '{' + parts.join(', ') + '}';
  };
  return (read) => {
    try {
      return describe(read());
    } catch (error) {
      return 'throws ' + error.constructor.name + ' ' + error.name;
    }
  };
})()`;

const describeHere = vm.runInThisContext(DESCRIBE) as (read: () => unknown) => string;
const reference = bootNode();
const describeThere = reference.evaluate(DESCRIBE) as (read: unknown) => string;

/** The value of an expression in Node and in a simulated node. */
export function inBoth(expression: string): { node: string; simulated: string } {
  return {
    node: describeHere(vm.runInThisContext(`() => (${expression})`) as () => unknown),
    simulated: describeThere(reference.evaluate(`() => (${expression})`)),
  };
}
