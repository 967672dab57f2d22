// What a call of the submission's methods has returned, or that it has not.

import { shortenPair } from '../../../base/shorten-pair.ts';
import { isWhole } from '../is-whole.ts';
import type { RecordedRun } from '../observed-run/recorded-run.ts';
import { kind, type NodeName, seconds } from './kind.ts';
import {
  type Call,
  callsOf,
  cut,
  type EndedCall,
  endedCalls,
  fieldsOf,
  idsOf,
  isCut,
  isSameText,
  ROUNDING_MS,
} from './queries.ts';

const RESULT_CHARS_MAX = 200;

/** A call that the test has made. */
export interface NamedCall {
  node: NodeName;
  method: string;
  /** The list of arguments as JSON, which may be cut. */
  args: string;
}

/** A call with its result as JSON, which may be cut. Of an object, it may have only the fields that the check has read. */
export type ReturnedCall = NamedCall & { result: string };

export function asJson(value: unknown): string {
  return cut(JSON.stringify(value) ?? 'null');
}

export function namedCall(node: { spec: { name: NodeName } }, method: string, args: readonly unknown[]): NamedCall {
  return { node: node.spec.name, method, args: asJson(args) };
}

/** `put("k", "v")`. */
export function showCall({ method, args }: Omit<NamedCall, 'node'>): string {
  return `${method}(${args.replace(/^\[|\]$/g, '')})`;
}

export function isCall({ method, args }: Omit<NamedCall, 'node'>, call: Call): boolean {
  return call.method === method && isSameText(call.args, args);
}

/** Tells whether a recorded result is the one that a check names. */
export function isResult(result: string, recorded: string): boolean {
  if (isSameText(result, recorded) || isCut(recorded)) return true;
  const whole: unknown = JSON.parse(recorded);
  if (!result.startsWith('{')) return isSameText(result, asJson(whole));
  // The fields of a cut object cannot be compared, and their order is free.
  return isCut(result) || hasPart(whole, JSON.parse(result));
}

function hasPart(whole: unknown, part: unknown): boolean {
  if (typeof part !== 'object' || part === null) return whole === part;
  return Object.entries(part).every(([name, field]) => hasPart(fieldsOf(whole)[name], field));
}

/** The recorded calls that fit a named one, and have returned. */
export function returnsOf(seen: NamedCall & { result?: string }, run: RecordedRun): EndedCall[] {
  return endedCalls(run, seen.method, seen.node).filter(
    (call) => isCall(seen, call) && (seen.result === undefined || isResult(seen.result, call.result)),
  );
}

/** The RPCs that a node has sent during a call. */
export function rpcsOf({ node, called, returned }: Call, { record }: RecordedRun) {
  const end = returned?.event ?? Number.POSITIVE_INFINITY;
  return record.messages.filter(({ from, sent }) => from === node && sent >= called.event && sent <= end);
}

/** It has come as JSON, which has one word for `null` and `undefined`. */
export function showReturned(json: string): string {
  return json === 'null' ? 'nothing (undefined or null)' : json.slice(0, RESULT_CHARS_MAX);
}

/** `client 1 called get("k"), which returned "v"`. */
export function showReturn({ node, result, ...call }: NamedCall & { result?: string }): string {
  const value = result === undefined ? '' : ` ${showReturned(result)}`;
  return `${node} called ${showCall(call)}, which returned${value}`;
}

/** `a get`, `an append`, `changeConfigTo()`. */
export function aCall(method: string): string {
  if (method === 'append') return 'an append';
  return ['get', 'put', 'query', 'join', 'leave', 'move'].includes(method) ? `a ${method}` : `${method}()`;
}

interface Form {
  words: string;
  fits(result: unknown): boolean;
  hint?: string;
}

/** What a method must return. */
export const RESULT_FORMS = {
  string: {
    words: "a string, which is '' if the key has no value",
    fits: (result) => typeof result === 'string',
    hint: 'in TypeScript, keep values in a Map, since a plain object has inherited keys such as __proto__; the value of a missing key is the empty string',
  },
  'versioned value': {
    words: "{ value, version, err: 'OK' } with a version from 1 on, or err: 'ErrNoKey'",
    fits: (result) => {
      const { value, version, err } = fieldsOf(result);
      return err === 'ErrNoKey' || (err === 'OK' && typeof value === 'string' && isWhole(version) && version > 0);
    },
  },
  'put answer': {
    words: 'one of OK, ErrNoKey, ErrVersion, ErrMaybe',
    fits: (result) => ['OK', 'ErrNoKey', 'ErrVersion', 'ErrMaybe'].some((answer) => answer === result),
  },
  sum: {
    words: "{ err: 'OK', value: the sum }, or { err: 'ErrWrongLeader' }",
    fits: (result) => fieldsOf(result).err === 'OK' && isWhole(fieldsOf(result).value),
  },
  'no sum': {
    words: "{ err: 'OK', value: null }, or { err: 'ErrWrongLeader' }",
    fits: (result) => fieldsOf(result).err === 'OK' && fieldsOf(result).value === null,
  },
  configuration: {
    words: '{ num, shards, groups }, as passed to changeConfigTo() or initConfig()',
    fits: (result) => {
      const { num, shards, groups } = fieldsOf(result);
      return isWhole(num) && Array.isArray(shards) && typeof groups === 'object';
    },
  },
} satisfies Record<string, Form>;

/** An argument of an earlier call, as JSON, that a result has more or less often than a right one. */
export interface Miscount {
  item: string;
  times: number;
  rightTimes: number;
}

function showMiscount({ item, times, rightTimes }: Miscount): string {
  const often = (count: number) => ['once', 'twice'][count - 1] ?? `${count} times`;
  return times === 0
    ? `a result that lacks ${item}`
    : `a result that has ${item} ${often(times)} instead of ${often(rightTimes)}`;
}

/** A result in a history that breaks a specification. `earlier` are the calls that it concerns, and `atMs` is the time of a call. */
export type SuspectResult = ReturnedCall & {
  atMs: number;
  earlier: readonly (NamedCall & { atMs: number })[];
  miscount?: Miscount;
  /** Present if the result was cut before it differs from another one: both around that place, the other one first. */
  difference?: readonly [string, string];
};

const DIFFERENCE_CHARS = 80;

/** Both arguments are whole JSON texts. */
export function differenceOfLong(others: readonly string[], result: string): Pick<SuspectResult, 'difference'> {
  const alike = others.find((other) => other !== result && cut(other) === cut(result));
  return alike === undefined ? {} : { difference: shortenPair(alike, result, DIFFERENCE_CHARS) };
}

const WRONG_RESULT = kind<ReturnedCall & { allowed: readonly string[] }>({
  words: (seen) => ({
    message: `${aCall(seen.method)} returned the wrong result`,
    expected: seen.allowed.join(' or '),
    actual: showReturn(seen),
  }),
  holdsIn: (seen, run) =>
    (isCut(seen.result) || !seen.allowed.includes(seen.result)) && returnsOf(seen, run).length > 0,
});

export const CALLS = {
  'call-waits': kind<NamedCall & { sinceMs: number; nowMs: number; withinMs: number; hidesState?: true }>({
    words: ({ node, sinceMs, nowMs, withinMs, hidesState, ...call }) => ({
      message: hidesState
        ? `${node} no longer shows its state, so the invariants cannot be checked`
        : `${node} has been waiting for too long`,
      ...(hidesState && { hint: 'in Go, free the lock that State takes before you call a peer or sleep' }),
      expected:
        seconds(nowMs - sinceMs) === seconds(withinMs)
          ? `the call returns within ${seconds(withinMs)}`
          : `the call returns before the test has waited ${seconds(withinMs)}`,
      actual: `${node} called ${showCall(call)} at ${sinceMs.toFixed(1)} ms and has no answer at ${nowMs.toFixed(1)} ms`,
    }),
    // A busy node takes a call later than it is made, and one that has just been made has no step yet.
    holdsIn: (seen, run) =>
      seen.sinceMs === seen.nowMs ||
      callsOf(run, seen.node).some(
        (call) => isCall(seen, call) && !call.returned && call.called.atMs > seen.sinceMs - ROUNDING_MS,
      ),
  }),

  /** `allowed`: the right results, as JSON. */
  'wrong-result': WRONG_RESULT,

  /** No order of the operations explains it. Without an allowed result, the call had to wait. */
  'illegal-result': kind<SuspectResult & { allowed: readonly string[] }>({
    words: (seen) => ({
      ...WRONG_RESULT.words(seen),
      ...(seen.difference && {
        expected:
          seen.allowed.length === 1 ? seen.difference[0] : `one of several results, such as ${seen.difference[0]}`,
        actual: showReturn({ ...seen, result: seen.difference[1] }),
      }),
      ...(seen.miscount && { message: `${aCall(seen.method)} returned ${showMiscount(seen.miscount)}` }),
      ...(seen.allowed.length === 0 && {
        message: `${aCall(seen.method)} returned although it had to wait`,
        expected: 'no result until another operation lets it go on',
      }),
    }),
    holdsIn: WRONG_RESULT.holdsIn,
  }),

  'malformed-result': kind<ReturnedCall & { form: keyof typeof RESULT_FORMS }>({
    words: (seen) => {
      const { words, hint }: Form = RESULT_FORMS[seen.form];
      const message = `${aCall(seen.method)} by ${seen.node} returned a malformed result`;
      return { message, expected: words, actual: showReturn(seen), hint };
    },
    holdsIn: (seen, run) =>
      returnsOf(seen, run).some(({ result }) => isCut(result) || !RESULT_FORMS[seen.form].fits(JSON.parse(result))),
  }),

  'returned-while-down': kind<NamedCall & { result?: string; down: readonly NodeName[] }>({
    words: (seen) => {
      const [last, ...others] = seen.down.toReversed();
      const servers = others.length === 0 ? `${last} was` : `${others.toReversed().join(', ')} and ${last} were`;
      return {
        message: `${aCall(seen.method)} returned while ${servers} down`,
        expected: `no result before ${others.length === 0 ? 'this server is' : 'these servers are'} up again`,
        actual: showReturn(seen),
      };
    },
    holdsIn: (seen, run) => {
      const down = seen.down.flatMap((name) => idsOf(run, name));
      return returnsOf(seen, run).some(({ returned }) => down.every((id) => !run.statusAt(id, returned.event).isUp));
    },
  }),

  /** The last reply that the caller has got, if there is one, comes from a server that is cut off. */
  'returned-without-majority': kind<NamedCall & { result?: string }>({
    words: (seen) => ({
      message: `${aCall(seen.method)} completed on servers that cannot reach a majority`,
      expected: 'no result: a minority cannot commit, and the majority may have moved on without it',
      actual: showReturn(seen),
    }),
    holdsIn: (seen, run) =>
      returnsOf(seen, run).some((call) => {
        const replies = rpcsOf(call, run).filter(
          ({ returned = Number.POSITIVE_INFINITY }) => returned <= call.returned.event,
        );
        const last = replies.sort((a, b) => (a.returned ?? 0) - (b.returned ?? 0)).at(-1);
        return last === undefined || run.statusAt(last.to, last.replied ?? last.sent).isCutOff;
      }),
  }),
};
