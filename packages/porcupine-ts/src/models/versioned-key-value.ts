import { quote } from '../direct/findings.ts';
import { shown } from '../history/read-times.ts';
import { unknownOp } from './expect.ts';
import { accept, type Model, reject, type VersionedOperation } from './model.ts';

export type VersionedKvInput =
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'put'; readonly key: string; readonly value: string; readonly version: number };

/** A key's value and version. Version 0 says that there is no such key; the first put makes version 1. */
export interface VersionedValue {
  readonly value: string;
  readonly version: number;
}

/**
 * The answer to a put. `ErrMaybe` says that nobody knows which of the others it would have been: the put took effect if
 * the key had its version at that moment.
 */
export type PutAnswer = 'OK' | 'ErrNoKey' | 'ErrVersion' | 'ErrMaybe';

/** The value that a get found, or the answer to a put. */
export type VersionedKvOutput = VersionedValue | PutAnswer;

const ANSWERS = ['OK', 'ErrNoKey', 'ErrVersion', 'ErrMaybe'];
const NO_KEY: VersionedValue = { value: '', version: 0 };

/**
 * A store in which a put replaces a value only if it names the version that the value has.
 *
 * Keys are checked one by one, each in near-linear time however many clients there are. A get is held to its version, too.
 *
 * @see 6.5840 Lab 2 (2025), "Key/Value Server"
 */
export const versionedKvModel: Model<VersionedValue, VersionedKvInput, VersionedKvOutput> = {
  name: 'versioned-kv',
  init: () => NO_KEY,
  step(state, input, output) {
    if (input.op === 'get') {
      const { value, version } = (output ?? state) as VersionedValue;
      if (version === state.version && (version === 0 || value === state.value)) return accept(state);
      return reject(`the key has ${described(state)}`);
    }
    const answer = answerIn(state, input.version);
    const next = answer === 'OK' ? { value: input.value, version: state.version + 1 } : state;
    if (output === undefined || output === 'ErrMaybe' || output === answer) return accept(next);
    return reject(`the key has ${described(state)}, so the answer is ${answer}`);
  },
  problemWith(input, output) {
    if (input?.op !== 'get' && input?.op !== 'put') return unknownOp(input, ['get', 'put']);
    if (typeof input.key !== 'string') return `the key is ${shown(input.key)}; expected a string`;
    if (input.op === 'get')
      return output === undefined || isVersioned(output)
        ? undefined
        : `the output is ${shown(output)}; expected { value, version }`;
    if (!isVersioned(input)) return `the input is ${shown(input)}; expected a string as value and a whole version`;
    return output === undefined || ANSWERS.includes(output as PutAnswer)
      ? undefined
      : `the output is ${shown(output)}; expected one of ${ANSWERS.join(', ')}`;
  },
  needsOutput: () => true,
  partitionKey: (input) => input.key,
  isReadOnly: (input, output) => input.op === 'get' || output === 'ErrNoKey' || output === 'ErrVersion',
  stateKey: ({ value, version }) => `${version} ${value}`,
  describeOperation(input, output) {
    if (input.op === 'put')
      return `put(${quote(input.key)}, ${quote(input.value)}, ${input.version}) → ${String(output ?? '?')}`;
    return `get(${quote(input.key)}) → ${isVersioned(output) ? described(output) : '?'}`;
  },
  describeState: described,
  asVersioned,
};

function answerIn({ version }: VersionedValue, expected: number): PutAnswer {
  if (version === expected) return 'OK';
  return version === 0 ? 'ErrNoKey' : 'ErrVersion';
}

function asVersioned(input: VersionedKvInput, output: VersionedKvOutput | undefined): VersionedOperation | undefined {
  if (input.op === 'get') return isVersioned(output) ? { kind: 'read', ...output } : undefined;
  const { value, version } = input;
  switch (output) {
    case 'OK':
      return { kind: 'write', value, version };
    case 'ErrVersion':
      return { kind: 'refused', value, version };
    case 'ErrNoKey':
      // A put at version 0 makes the key, so no state explains this answer to one.
      return version === 0 ? { kind: 'impossible', value, version } : { kind: 'read', ...NO_KEY };
    default:
      return { kind: 'tried', value, version };
  }
}

function isVersioned(value: unknown): value is VersionedValue {
  const { value: text, version } = (value ?? {}) as Partial<VersionedValue>;
  return typeof text === 'string' && Number.isSafeInteger(version) && (version as number) >= 0;
}

function described({ value, version }: VersionedValue): string {
  return version === 0 ? 'no value' : `${quote(value)} in version ${version}`;
}
