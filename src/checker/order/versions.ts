import { known } from '../../base/assert.ts';
import { type Access, type History, HistoryError, type Value } from '../history.ts';

/** No version, or no operation. */
export const NONE = -1;

/** The writer of a version that several operations write: nobody can tell which of them a read saw. */
export const AMBIGUOUS = -2;

/**
 * The versions of all keys: what writes and appends make. Versions 0 to `keys.length - 1` are the keys before any write.
 */
export interface Versions {
  readonly keys: readonly string[];
  readonly keyIds: ReadonlyMap<string, number>;
  /** For each key, whether it is a list. */
  readonly isList: readonly boolean[];
  /** For each key, the version that a value makes. */
  readonly idOf: readonly ReadonlyMap<Value, number>[];
  readonly keyOf: readonly number[];
  readonly valueAt: readonly Value[];
  /** For each version, the place of the operation that makes it, {@link NONE} or {@link AMBIGUOUS}. */
  readonly writerOf: readonly number[];
  /** For each version, whether its own operation replaces it. */
  readonly isIntermediate: readonly boolean[];
  /** For each version of a list, the one that its operation had appended just before, or {@link NONE}. */
  readonly ownBefore: readonly number[];
  /** All writes of each version that has more than one, aborted ones too. */
  readonly repeated: ReadonlyMap<number, readonly Write[]>;
}

/** One write or append of an operation. */
export interface Write {
  readonly place: number;
  readonly isIntermediate: boolean;
}

/** The number of a key that the history names. */
export function keyNamed({ keyIds }: Pick<Versions, 'keyIds'>, name: string): number {
  return known(keyIds.get(name), () => `key ${name} in the history`);
}

/** The version that some operation makes of a key by this value. */
export function versionOf({ idOf }: Versions, key: number, value: Value): number {
  return known(idOf[key]?.get(value), () => `version of key ${key} with the value ${JSON.stringify(value)}`);
}

/** @throws HistoryError for a key that is used both as a register and as a list. */
export function versionsOf(history: History): Versions {
  const { keys, keyIds, isList } = keysOf(history);
  const idOf = keys.map(() => new Map<Value, number>());
  const keyOf = keys.map((_, key) => key);
  const valueAt: Value[] = keys.map(() => null);
  const writerOf = keys.map(() => NONE);
  const isIntermediate = keys.map(() => false);
  const ownBefore = keys.map(() => NONE);
  const repeated = new Map<number, Write[]>();
  for (const [key, ids] of idOf.entries()) if (!isList[key]) ids.set(null, key);
  const isAborted = (place: number) => place >= 0 && history[place]!.aborted === true;

  const make = (key: number, value: Value, write: Write, before: number): number => {
    const version = idOf[key]!.get(value);
    if (version === undefined) {
      idOf[key]!.set(value, writerOf.length);
      keyOf.push(key);
      valueAt.push(value);
      isIntermediate.push(write.isIntermediate);
      ownBefore.push(before);
      return writerOf.push(write.place) - 1;
    }
    const writer = writerOf[version]!;
    if (!repeated.has(version)) {
      repeated.set(version, writer === NONE ? [] : [{ place: writer, isIntermediate: isIntermediate[version]! }]);
    }
    repeated.get(version)?.push(write);
    // A read is taken to show the write that it may legally show.
    if (isAborted(write.place) || (write.isIntermediate && !isAborted(writer))) return version;
    writerOf[version] = isIntermediate[version] || isAborted(writer) ? write.place : AMBIGUOUS;
    isIntermediate[version] = write.isIntermediate;
    ownBefore[version] = before;
    return version;
  };

  const lastWriteAt = new Int32Array(keys.length);
  const lastMade = new Int32Array(keys.length);
  for (const [place, { accesses }] of history.entries()) {
    for (const [at, { op, key: name }] of accesses.entries()) {
      if (op === 'read') continue;
      const key = keyNamed({ keyIds }, name);
      lastWriteAt[key] = at;
      lastMade[key] = NONE;
    }
    for (const [at, access] of accesses.entries()) {
      if (access.op === 'read') continue;
      const key = keyNamed({ keyIds }, access.key);
      lastMade[key] = make(key, access.value, { place, isIntermediate: at < lastWriteAt[key]! }, lastMade[key]!);
    }
  }
  return { keys, keyIds, isList, idOf, keyOf, valueAt, writerOf, isIntermediate, ownBefore, repeated };
}

function keysOf(history: History): { keys: string[]; keyIds: Map<string, number>; isList: boolean[] } {
  const keyIds = new Map<string, number>();
  const keys: string[] = [];
  const kinds: (boolean | undefined)[] = [];
  for (const [place, { accesses }] of history.entries()) {
    for (const access of accesses) {
      let key = keyIds.get(access.key);
      if (key === undefined) {
        key = keys.push(access.key) - 1;
        keyIds.set(access.key, key);
        kinds.push(undefined);
      }
      const list = isListAccess(access);
      if (list !== undefined && kinds[key] !== undefined && kinds[key] !== list) {
        throw new HistoryError(place, `it uses ${access.key} both as a list and as a register`);
      }
      kinds[key] ??= list;
    }
  }
  return { keys, keyIds, isList: kinds.map((list) => list === true) };
}

function isListAccess(access: Access): boolean | undefined {
  if (access.op === 'append') return true;
  if (access.op === 'write') return false;
  return access.value === undefined ? undefined : Array.isArray(access.value);
}
