import { quote } from '../direct/findings.ts';
import { shown } from '../history/read-times.ts';
import { unknownOp } from './expect.ts';
import { accept, type Model, reject } from './model.ts';

export type KvInput =
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'put'; readonly key: string; readonly value: string }
  | { readonly op: 'append'; readonly key: string; readonly value: string };

/** The value that a get returned. The output of a put or append is not looked at. */
export type KvOutput = string | undefined;

const OPS = ['get', 'put', 'append'];
/** The key of every value that no get shows; as a number, no other key is equal to it. */
const UNSEEN = 0;

/**
 * A store of texts with get, put and append; a key that was never written reads as `''`.
 *
 * Keys are checked one by one. Where no written text is a prefix of another (or nothing is appended), checking takes
 * near-linear time however many clients there are.
 *
 * @see 6.824 Lab 3, "Fault-tolerant Key/Value Service"
 */
export const kvModel: Model<string, KvInput, KvOutput> = {
  name: 'kv',
  init: () => '',
  step(state, input, output) {
    switch (input.op) {
      case 'put':
        return accept(input.value);
      case 'append':
        return accept(state + input.value);
      case 'get':
        if (output === undefined || output === state) return accept(state);
        return reject(`the value is ${quote(state)}`);
    }
  },
  problemWith(input, output) {
    if (input?.op !== 'get' && input?.op !== 'put' && input?.op !== 'append') return unknownOp(input, OPS);
    if (typeof input.key !== 'string') return `the key is ${shown(input.key)}; expected a string`;
    if (input.op !== 'get')
      return isText(input.value) ? undefined : `the value is ${shown(input.value)}; expected a string`;
    return output === undefined || isText(output) ? undefined : `the output is ${shown(output)}; expected a string`;
  },
  needsOutput: (input) => input.op === 'get',
  partitionKey: (input) => input.key,
  isReadOnly: (input) => input.op === 'get' || (input.op === 'append' && input.value === ''),
  stateKey: (state) => state,
  supports: ({ input: written }, { input: read, output }) =>
    written.op !== 'get' && read.op === 'get' && written.key === read.key && shows(output, written.value),
  describeOperation(input, output) {
    if (input.op !== 'get') return `${input.op}(${quote(input.key)}, ${quote(input.value)})`;
    return `get(${quote(input.key)}) → ${output === undefined ? '?' : quote(output)}`;
  },
  describeState: quote,
  stateKeyAmong: keyAmong,
  asText: (input, output) => ({ op: input.op, text: input.op === 'get' ? output : input.value }),
};

function isText(value: unknown): boolean {
  return typeof value === 'string';
}

function shows(output: KvOutput, written: string): boolean {
  return typeof output === 'string' && (written === '' ? output === '' : output.includes(written));
}

/** Values that are no beginning of anything that a get returned are one state: no get tells them apart before a put. */
function keyAmong(outputs: readonly KvOutput[]): (state: string) => string | number {
  const sorted = [...new Set(outputs)].filter((output) => typeof output === 'string').sort();
  return (state) => {
    let low = 0;
    let high = sorted.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (sorted[middle]! < state) low = middle + 1;
      else high = middle;
    }
    return sorted[low]?.startsWith(state) ? state : UNSEEN;
  };
}
