/** The data that passes between a scenario's realm and the simulator, as JSON. Each side numbers its own objects. */

import type { FieldKinds, ValueKind } from '../testkit/lab-test/user-scenario.ts';

/** The name of every script in stack traces. */
export const SCRIPT_NAME = 'labs-scenario';
/** The function that a compiled script calls in each turn of a loop. */
export const COUNT_TURN = '__labsTurn';
/** The function to which a compiled script passes each result that it does not use. */
export const DISCARD = '__labsDiscard';
/** The same for the result of a call that serves as a condition. It returns that result. */
export const CONDITION = '__labsCondition';
/** The function to which a compiled script passes a variable and its name, before it looks inside that variable. */
export const USE = '__labsUse';
/** The function to which it passes the result of each `typeof`. It returns that result. */
export const TYPE = '__labsType';
/** The function that it calls after an `await` whose result it does not use. */
export const UNUSED = '__labsUnused';

/** What a method of a student's node has returned. `args` and `result` are JSON. */
export interface Returned {
  node: string;
  method: string;
  args: string;
  result: string;
}

/**
 * A part of a result that is null or missing, or else has the kind `found`, which the lab does not allow. Its `path` is empty for
 * the whole result, and else like `.views[0]`.
 */
export type BadValue = Returned & { path: string; found: ValueKind; name: string };

export const isAbsent = (kind: ValueKind): boolean => kind === 'missing' || kind === 'null';

/** The first value of some kind that the script has read from a field. */
export type FieldRead = BadValue & { line: number | undefined };

/** The key of {@link FieldKinds} for a result: `server.state`. */
export function sourceOfValue({ node, method }: Pick<Returned, 'node' | 'method'>): string {
  return `${node.replace(/ \d+$/, '')}.${method}`;
}

type Primitive = string | number | boolean | null;

export interface FromStudent {
  kind: 'result';
  returned: Returned;
}

/** For each kind, the states of its nodes: null for none, and true for the one that the realm has already. */
export type StateChanges = [kind: string, ...nodes: ([node: string, state: string] | null | true)[]][];

/** A value of the simulator. `returned` is one of the scenario's own, and `known` has been sent before. */
export type OurValue =
  | Primitive
  | { kind: 'undefined' }
  | { kind: 'json'; text: string; isOfMessage?: true }
  | FromStudent
  | { kind: 'known' | 'returned' | 'list'; id: number }
  | { kind: 'array'; items: OurValue[]; isFrozen: boolean }
  | { kind: 'function'; id: number; needsLine: boolean }
  | { kind: 'call'; id: number; verb: string }
  | {
      kind: 'object';
      id: number;
      noun: string;
      isOfMessage?: true;
      fields: [key: string, value: OurValue, isGetter: boolean][];
    };

/** A value of the scenario. `returned` is one of the simulator's own. The content of an `opaque` value stays behind. */
export type TheirValue =
  | Primitive
  | { kind: 'undefined' }
  | { kind: 'bigint'; digits: string }
  | { kind: 'returned' | 'function'; id: number }
  | { kind: 'promise'; id: number; call: number | undefined }
  | { kind: 'opaque'; id: number; text: string }
  | { kind: 'array'; id: number; items: TheirValue[] }
  | { kind: 'object'; id: number; fields: [key: string, value: TheirValue][] };

export type Operation =
  'load' | 'play' | 'ask' | 'evaluate' | 'judge' | 'check' | 'doubt' | 'watch' | 'settle' | 'reads';

/** An operation of the prelude, or the answer to a {@link VerbRequest}. */
export interface ToScenario {
  kind: Operation | 'result' | 'mistake';
  values: OurValue[];
  nowMs: number;
  /** The items by which lists have grown. */
  added: [list: number, item: OurValue][];
}

/** The scenario calls one of the simulator's functions. */
export interface VerbRequest {
  id: number;
  args: TheirValue[];
  line: number | undefined;
}

/** The reason why a scenario ends early. Only a failed assertion has values. */
export interface Complaint {
  message: string;
  hint: string;
  /** A line of the script. */
  line: number | undefined;
  expected?: string;
  actual?: string;
  /** Present if the script has thrown because of a student's value. */
  badValue?: BadValue | undefined;
}

/** The functions that the prelude gets with `load`. A scenario that is only listed has no run, and so no `random`. */
export interface Services {
  scenario(name: string, ...rest: unknown[]): void;
  defineLab(definition: never): object;
  complain(complaint: Complaint): void;
  /** The source's line for each line of the script, or 0. */
  sourceLines: readonly number[];
  random: (() => number) | undefined;
  /** The fields whose reads are noted, as the JSON of {@link FieldKinds}; or true for all. */
  watchedFields: string | true;
  /** True if the nodes' integers may be too large for a number. */
  hasLargeIntegers: boolean;
  /** Undefined if nobody reads the log. */
  log: ((level: string, text: string) => void) | undefined;
}

/** The place where a script runs. */
export interface Realm {
  /** Takes a {@link ToScenario}, and returns a {@link TheirValue}; undefined if the realm is broken. */
  enter(text: string): string | undefined;
  /** Resolves to the reason in words if the realm's process has ended early. */
  close(): Promise<string | undefined>;
}

export interface RealmOwner {
  /** Takes a {@link VerbRequest}, and returns a {@link ToScenario}. */
  answer(text: string): string;
  onBroken(): void;
}

export type OpenRealm = (code: string, owner: RealmOwner) => Realm;
