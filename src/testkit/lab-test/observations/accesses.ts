// The questions that the verifiers of anomalies ask about the recorded operations on a key.

import { accept, checkOperations, type Model, type Operation, reject, versionedKvModel } from 'porcupine-ts';
import type { VersionedOperation } from '../../../checker/kv-history.ts';
import { type Call, fieldsOf } from './queries.ts';

export type Op = 'get' | 'put' | 'append';

/** An operation of either service. Only the one with versions has them in its puts, and objects as the results of its gets. */
export type Access = Pick<
  Operation<{ op: Op; key: string; value?: string; version?: number }, unknown>,
  'clientId' | 'input' | 'output' | 'callAt' | 'returnAt'
>;

/** The operations that a failure shows, and all operations on their keys. */
export interface Accesses {
  shown: readonly Access[];
  all: readonly Access[];
}

/** A longer search refutes nothing. */
const STEPS_MAX = 200_000;

/** The result of a get with versions. A key that does not exist has the version 0. */
export function versionedResult(result: unknown): { value: unknown; version: unknown } {
  const { value, version, err } = fieldsOf(result);
  return err === 'ErrNoKey' ? { value: '', version: 0 } : { value, version };
}

/** A call whose texts the record has not cut, with events as its times. */
export function accessOf({ node, method, args, called, returned, result }: Call): Access {
  const [key, value, version] = JSON.parse(args);
  const found: unknown = JSON.parse(result ?? 'null') ?? undefined;
  return {
    clientId: node,
    input: { op: method as Op, key, value, version },
    output: typeof found === 'object' ? versionedResult(found) : found,
    callAt: called.event,
    returnAt: returned && returned.event + 0.5,
  } as Access;
}

export function precedes(first: Access, second: Access): boolean {
  return first.returnAt !== undefined && first.returnAt < second.callAt;
}

/** The other operations on the same key. */
export function othersOf({ all }: Accesses, access: Access): Access[] {
  return all.filter((other) => other !== access && other.input.key === access.input.key);
}

/** Tells whether one of the shown operations and another one on its key stand in a relation. */
export function hasPair(accesses: Accesses, isRelated: (shown: Access, other: Access) => boolean): boolean {
  return accesses.shown.some((each) => othersOf(accesses, each).some((other) => isRelated(each, other)));
}

export function isWrite({ input }: Access): boolean {
  return input.op !== 'get';
}

export function isPut({ input }: Access): boolean {
  return input.op === 'put';
}

export function textOf({ input }: Access): string {
  return input.value ?? '';
}

/** The value that a get has returned, or the old value that an append has. Undefined for the service with versions. */
export function valueIn({ input, output }: Access): string | undefined {
  return input.op !== 'put' && typeof output === 'string' ? output : undefined;
}

/** False if a read certainly shows a write. A text that other writes can make up, too, leaves that open. */
export function mayLack(accesses: Accesses, read: Access, write: Access): boolean {
  const value = valueIn(read);
  if (value === undefined || !isWrite(write) || precedes(read, write)) return false;
  const text = textOf(write);
  const isAmbiguous = (other: Access) => {
    const own = textOf(other);
    return isWrite(other) && (own.includes(text) || (own !== '' && text.includes(own)));
  };
  return (
    text === '' ||
    othersOf(accesses, write).some(isAmbiguous) ||
    !(isPut(write) ? value.startsWith(text) : value.includes(text))
  );
}

/** The version that a get has returned. */
export function versionRead({ output }: Access): number | undefined {
  return typeof output === 'object' ? Number(fieldsOf(output).version) : undefined;
}

/** The version that an operation has found in place; NaN if its result does not tell. */
export function versionFound(access: Access): number {
  if (access.output === 'ErrNoKey') return 0;
  return versionRead(access) ?? (access.output === 'OK' ? Number(access.input.version) : Number.NaN);
}

/** The version that a put would create, or that a get has returned. */
export function versionLeft(access: Access): number {
  return versionRead(access) ?? Number(access.input.version) + 1;
}

export function valueLeft(access: Access): unknown {
  return isPut(access) ? access.input.value : fieldsOf(access.output).value;
}

export function isRejected({ output }: Access): boolean {
  return output === 'ErrVersion' || output === 'ErrNoKey';
}

/** A store without versions, whose appends may return the old value. */
const TEXT_MODEL: Model<string, Access['input'], unknown> = {
  name: 'texts',
  init: () => '',
  step(state, { op, value = '' }, output) {
    if (op !== 'put' && typeof output === 'string' && output !== state) return reject('the key has another value');
    return accept(op === 'get' ? state : op === 'put' ? value : state + value);
  },
  partitionKey: ({ key }) => key,
  stateKey: (state) => state,
};

/** True only if the search finds an order. */
export function isLinearizable(all: readonly Access[]): boolean {
  const options = { diagnose: false, maxSteps: STEPS_MAX };
  const hasVersions = all.some((each) => each.input.version !== undefined || versionRead(each) !== undefined);
  const { outcome } = hasVersions
    ? checkOperations(versionedKvModel, all as VersionedOperation[], options)
    : checkOperations(TEXT_MODEL, all, options);
  return outcome === 'ok';
}
