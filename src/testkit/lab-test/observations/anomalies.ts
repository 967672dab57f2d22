// Results of a key/value service that no single copy of the store could have given.

import { groupBy } from '../../../base/group-by.ts';
import {
  describeKv,
  describeVersioned,
  type KvOperation,
  type VersionedOperation,
} from '../../../checker/kv-history.ts';
import { type Access, accessOf, type Op, versionedResult } from './accesses.ts';
import { ANOMALIES_OF_HISTORIES, type Anomaly, type AnomalyName } from './history-anomalies.ts';
import { kind } from './kind.ts';
import { type Call, callsOf, endedCalls, isCut, ROUNDING_MS } from './queries.ts';

/** An operation with its texts {@link abridged}. */
type Shown = Access;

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
  return abridged(versionedResult(found)) === JSON.stringify(output);
}

/** The key of a call as JSON; undefined if the record has cut the key itself. */
function keyOf({ args }: Call): string | undefined {
  return /^\[("(?:[^"\\]|\\.)*")/.exec(args)?.[1];
}

/**
 * A record that has cut a text of the same key refutes no anomaly. A lecturer's lab may show no operations, and have
 * another model.
 */
function showsAnomaly(anomaly: AnomalyName, calls: readonly Call[], shownCalls: ReadonlySet<Call>): boolean {
  const shownKeys = new Set([...shownCalls].map(keyOf));
  const mayShareKey = (key: string | undefined) => key === undefined || shownKeys.has(key);
  const own = calls.filter((call) => ['get', 'put', 'append'].includes(call.method) && mayShareKey(keyOf(call)));
  if (shownCalls.size === 0 || own.some(({ args, result = '' }) => isCut(args) || isCut(result))) return true;
  const accesses = own.map(accessOf);
  const shown = accesses.filter((_, at) => shownCalls.has(own[at]!));
  const keys = new Set(shown.map(({ input }) => input.key));
  const { isShownBy }: Anomaly = ANOMALIES_OF_HISTORIES[anomaly];
  return isShownBy({ shown, all: accesses.filter(({ input }) => keys.has(input.key)) });
}

export const ANOMALIES = {
  'not-linearizable': kind<{ anomaly: AnomalyName; by: Op; operations: readonly Shown[] }>({
    words: ({ anomaly, by, operations }) => {
      const { message, expected }: Anomaly = ANOMALIES_OF_HISTORIES[anomaly];
      const actual = operations.map(showOperation).join('\n');
      return { message: typeof message === 'string' ? message : message(by), expected, actual };
    },
    holdsIn: ({ anomaly, operations }, run) => {
      const calls = callsOf(run);
      const driftMs = ROUNDING_MS + calls.length * DRIFT_MS_PER_CALL;
      const byClient = groupBy(calls, ({ node }) => run.name(node));
      // A call that has just been made has no step yet.
      const begun = operations.filter(
        ({ callAt, returnAt }) => returnAt !== undefined || callAt <= run.record.endMs - ROUNDING_MS,
      );
      const matches = begun.map((each) =>
        (byClient.get(String(each.clientId)) ?? []).filter((call) => isRecorded(each, call, driftMs)),
      );
      return matches.every(({ length }) => length > 0) && showsAnomaly(anomaly, calls, new Set(matches.flat()));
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
