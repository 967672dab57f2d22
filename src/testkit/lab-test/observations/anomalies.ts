// Results of a key/value service that no single copy of the store could have given.

import type { Operation } from 'porcupine-ts';
import { groupBy } from '../../../base/group-by.ts';
import {
  describeKv,
  describeVersioned,
  type KvOperation,
  type VersionedOperation,
} from '../../../checker/kv-history.ts';
import type { RecordedRun } from '../observed-run/recorded-run.ts';
import { aCall } from './calls.ts';
import { kind } from './kind.ts';
import { type Call, callsOf, endedCalls, fieldsOf, isCut, ROUNDING_MS } from './queries.ts';

type Op = 'get' | 'put' | 'append';

/** An operation of either service, with its texts {@link abridged}. */
type Shown = Pick<
  Operation<{ op: Op; key: string; value?: string; version?: number }, unknown>,
  'clientId' | 'input' | 'output' | 'callAt' | 'returnAt'
>;

interface Anomaly {
  /** `by` is the method whose result is wrong. */
  message: string | ((by: Op) => string);
  expected: string;
  /** A part of the claim that needs no search. */
  isShownBy?(operations: readonly Shown[], run: RecordedRun): boolean;
}

const REFLECTS_WRITES = 'every get reflects the writes that completed before it was called';

const hasAppend = (operations: readonly Shown[]) => operations.some(({ input }) => input.op === 'append');

const ANOMALIES_OF_HISTORIES = {
  'no-order': {
    message: 'the history of the clients’ operations is not linearizable',
    expected: 'a single order of all operations, in which each takes effect between its call and its return',
  },
  stale: { message: 'a get returned a stale value', expected: REFLECTS_WRITES },
  /** The message says only what the clients see, since a server may still have the write. */
  lost: { message: 'an acknowledged write is missing', expected: REFLECTS_WRITES },
  /** The write never returned, so only a get tells that it had taken effect. */
  'lost-after-read': {
    message: 'a write that a get had shown is missing',
    expected: 'every get reflects the writes that earlier gets have shown',
  },
  /** No later get tells whether the write is gone, or whether this read was stale. */
  missed: { message: (by) => `${aCall(by)} missed an acknowledged write`, expected: REFLECTS_WRITES },
  overwritten: {
    message: 'a get returned a value that a later put had overwritten',
    expected: 'a put takes effect once, between its call and its return',
  },
  twice: { message: 'an append took effect twice', expected: 'each appended string appears in the value exactly once' },
  'twice-or-late': {
    message: 'an append took effect twice, or only after it had returned',
    expected: 'an append takes effect once, between its call and its return',
    isShownBy: hasAppend,
  },
  'own-text': {
    message: 'an append returned an old value that already contains the appended string',
    expected: 'the value that the key had before the append',
    isShownBy: hasAppend,
  },
  'never-written': {
    message: (by) => `${aCall(by)} returned a value that was never written`,
    expected: 'the last put followed by the appends since, each of them intact',
  },

  'lost-put': {
    message: 'an acknowledged put is missing',
    expected: 'a key that has been written stays, and its version never decreases',
  },
  'missing-key': {
    message: (by) => `${aCall(by)} did not find a key that an earlier put had created`,
    expected: REFLECTS_WRITES,
    isShownBy: (operations) => operations.some(({ output }) => output === 'ErrNoKey' || fieldsOf(output).version === 0),
  },
  'value-of-no-put': {
    message: 'a get returned a value that no put has written',
    expected: 'the value of some put, exactly as it was written',
    isShownBy: (operations, run) => {
      const puts = callsOf(run).filter(({ method, args }) => method === 'put' && !isCut(args));
      const written = new Set(puts.map(({ args }) => JSON.stringify(JSON.parse(args).slice(0, 2))));
      return operations.some(
        ({ input, output }) => input.op === 'get' && !written.has(JSON.stringify([input.key, fieldsOf(output).value])),
      );
    },
  },
  'value-of-another-version': {
    message: 'a get returned a value with the wrong version',
    expected: 'the version created by the put of this value',
  },
  'two-values': {
    message: 'one version of a key has two different values',
    expected: 'the value of the one put that has created this version',
  },
  'two-writers': {
    message: 'two puts succeeded with the same version',
    expected: 'at most one put succeeds for each version',
    isShownBy: (operations) => {
      const versions = operations.flatMap(({ input, output }) => (output === 'OK' ? [input.version] : []));
      return new Set(versions).size < versions.length;
    },
  },
  'phantom-get': {
    message: 'a get returned a value with a version that no put has created',
    expected: 'the value of some put, with the version that it created',
  },
  'phantom-put': {
    message: 'a put was answered as if the key had a version that no put has created',
    expected: 'OK only if the version matches, and ErrNoKey for a version above 0 if the key does not exist',
  },
  'hidden-write': {
    message: 'a put took effect, but its client was told that it was rejected',
    expected: 'ErrMaybe, since an earlier attempt of the same put may have been executed',
  },
  'wrong-refusal': {
    message: 'a put was rejected with an error that does not fit the key’s state',
    expected: 'OK if the version matches, ErrNoKey if the key does not exist, and otherwise ErrVersion',
  },
  'refused-or-stale': {
    message: 'a put was rejected, but a get shows the key still at the put’s version',
    expected: 'a put is rejected only if the key has another version, and later gets see that version',
  },
  'maybe-without-effect': {
    message: 'a put returned ErrMaybe, but another operation shows the key still at the put’s version',
    expected: 'the clerk retries until the put is executed or rejected, and later operations see a newer version',
    isShownBy: (operations) => operations.some(({ output }) => output === 'ErrMaybe'),
  },
} satisfies Record<string, Anomaly>;

export type AnomalyName = keyof typeof ANOMALIES_OF_HISTORIES;

const HALF_CHARS = 100;

/** Keeps both ends of long texts, since the end of a value tells what is missing. */
function abridged(value: unknown): string {
  return JSON.stringify(value, (_, each) =>
    typeof each === 'string' && each.length > 2 * HALF_CHARS
      ? `${each.slice(0, HALF_CHARS)}…${each.slice(-HALF_CHARS)}`
      : each,
  );
}

/** The observation that these operations show an anomaly. */
export function anomalyIn(operations: readonly Shown[], anomaly: AnomalyName, by: Op = 'get') {
  const plain = operations.map(({ clientId, input, output, callAt, returnAt }) => {
    return { clientId, input, output, callAt, returnAt };
  });
  return { kind: 'not-linearizable', anomaly, by, operations: JSON.parse(abridged(plain)) as Shown[] } as const;
}

const END_CHARS = 24;

export function showEnd(value: string): string {
  return value.length <= END_CHARS ? JSON.stringify(value) : `"…${JSON.stringify(value.slice(-END_CHARS)).slice(1)}`;
}

export function showOperation(operation: Shown): string {
  const { input, output } = operation;
  if (input.version !== undefined || typeof output === 'object')
    return describeVersioned(operation as VersionedOperation);
  const old = input.op === 'append' && typeof output === 'string' ? ` with ${showEnd(output)}` : '';
  return `${describeKv(operation as KvOperation)}${old}`;
}

export function argsOf({ key, value, version }: Omit<Shown['input'], 'op'>): unknown[] {
  return [key, value, version].filter((arg) => arg !== undefined);
}

/** A history makes times that coincide a microsecond later, one after the other. */
const DRIFT_MS_PER_CALL = 0.002;

function isRecorded({ input, output, callAt, returnAt }: Shown, call: Call, driftMs: number): boolean {
  const { method, args, called, returned, result = '…' } = call;
  if (method !== input.op || called.atMs < callAt - driftMs) return false;
  if (returnAt !== undefined && (returned === undefined || returned.atMs > returnAt + ROUNDING_MS)) return false;
  if (!isCut(args) && abridged(JSON.parse(args)) !== JSON.stringify(argsOf(input))) return false;
  if (output === undefined || isCut(result)) return true;
  const found: unknown = JSON.parse(result);
  if (typeof output !== 'object') return abridged(found) === JSON.stringify(output);
  const { value, version, err } = fieldsOf(found);
  return abridged(err === 'ErrNoKey' ? { value: '', version: 0 } : { value, version }) === JSON.stringify(output);
}

export const ANOMALIES = {
  'not-linearizable': kind<{ anomaly: AnomalyName; by: Op; operations: readonly Shown[] }>({
    words: ({ anomaly, by, operations }) => {
      const { message, expected }: Anomaly = ANOMALIES_OF_HISTORIES[anomaly];
      const actual = operations.map(showOperation).join('\n');
      return { message: typeof message === 'string' ? message : message(by), expected, actual };
    },
    holdsIn: ({ anomaly, operations }, run) => {
      const { isShownBy }: Anomaly = ANOMALIES_OF_HISTORIES[anomaly];
      const calls = callsOf(run);
      const driftMs = ROUNDING_MS + calls.length * DRIFT_MS_PER_CALL;
      const byClient = groupBy(calls, ({ node }) => run.name(node));
      const isInRecord = (operation: Shown) =>
        // A call that has just been made has no step yet.
        (operation.returnAt === undefined && operation.callAt > run.record.endMs - ROUNDING_MS) ||
        byClient.get(String(operation.clientId))?.some((call) => isRecorded(operation, call, driftMs));
      return operations.every(isInRecord) && (isShownBy?.(operations, run) ?? true);
    },
  }),

  /** `earlier`: a text that the same client had appended before, and that comes later in the value. */
  'misplaced-append': kind<
    { key: string; text: string } & (
      | { how: 'missing'; chars: number }
      | { how: 'twice'; offsets: readonly [number, number] }
      | { how: 'early'; earlier: string }
    )
  >({
    words: (seen) => {
      const [key, text] = [seen.key, seen.text].map((each) => JSON.stringify(each));
      if (seen.how === 'missing') {
        return {
          message: 'an acknowledged append is missing',
          expected: `${text} in the value of ${key}`,
          actual: `${seen.chars} characters without it`,
        };
      }
      if (seen.how === 'twice') {
        return {
          message: 'an append took effect twice',
          expected: `${text} once in the value of ${key}`,
          actual: `the string appears at offset ${seen.offsets[0]} and again at ${seen.offsets[1]}`,
        };
      }
      return {
        message: 'a client’s appends are in the wrong order',
        expected: `${text} after everything that the same client appended earlier`,
        actual: `it comes before ${JSON.stringify(seen.earlier)}`,
      };
    },
    holdsIn: (seen, run) => {
      const { key, text } = seen;
      const returned = (method: Op, ...args: string[]) =>
        endedCalls(run, method).findLast((call) => call.args === JSON.stringify(args));
      const result = returned('get', key)?.result;
      if (result === undefined || returned('append', key, text) === undefined) return false;
      if (isCut(result)) return true;
      const value = String(JSON.parse(result));
      if (seen.how === 'missing') return !value.includes(text) && value.length === seen.chars;
      if (seen.how === 'twice') return seen.offsets.every((offset) => value.startsWith(text, offset));
      return value.includes(text) && value.indexOf(text) < value.indexOf(seen.earlier);
    },
  }),
};
