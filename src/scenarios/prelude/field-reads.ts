import type { FieldKinds, ValueKind } from '../../testkit/lab-test/user-scenario.ts';
import { type BadValue, type FieldRead, isAbsent, type Returned, sourceOfValue } from '../protocol.ts';

const { parse } = JSON;

/** Notes a read of one result. The path is only made when it is needed. */
export type NoteRead = (name: string, value: unknown, path: () => string) => void;

export function kindOf(value: unknown): ValueKind {
  if (value === undefined) return 'missing';
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  const type = typeof value;
  if (type === 'bigint') return 'number';
  return type === 'boolean' || type === 'number' || type === 'string' ? type : 'object';
}

/** Notes the kinds of value that a lab's code reads from the fields of students' results and states. */
export class FieldReads {
  /** The first read of each field and kind. */
  readonly all: FieldRead[] = [];
  /** The latest value of a kind that the lab does not allow. */
  mistyped: BadValue | undefined;
  /** True once an invariant has read states unobserved. They had all fields, so a later read that misses one proves nothing. */
  hasSkippedStates = false;
  readonly #watched: FieldKinds | true;
  readonly #lineNow: () => number | undefined;
  readonly #sources = new Map<string, Map<string, Set<ValueKind>>>();
  /** For each source of states: the fields that it must have, and that none of its states has had yet. */
  readonly #unseen = new Map<string, Set<string>>();
  /** The fields that have been read in vain, and never with success. */
  readonly #missed = new Set<string>();
  readonly #found = new Set<string>();
  #hasSeenMistyped = false;

  /** @param watched true for all fields. */
  constructor(watched: FieldKinds | true, lineNow: () => number | undefined) {
    this.#watched = watched;
    this.#lineNow = lineNow;
  }

  /** Undefined if no field of this result is watched. */
  of(returned: Returned): NoteRead | undefined {
    const source = sourceOfValue(returned);
    const fields = this.#watched === true ? {} : this.#watched[source];
    if (fields === undefined) return undefined;
    const seen = this.#sources.getOrInsertComputed(source, () => new Map());
    return (name, value, path) => {
      const allowed = Object.hasOwn(fields, name) ? fields[name] : undefined;
      if (allowed === undefined && this.#watched !== true) return;
      const found = kindOf(value);
      if (this.hasSkippedStates && returned.method === 'state' && isAbsent(found)) return;
      const kinds = seen.getOrInsertComputed(name, () => new Set());
      const isMistyped = !isAbsent(found) && allowed?.includes(found) === false;
      if (kinds.has(found) && !isMistyped) return;
      const read = { ...returned, name, path: path(), found };
      if (isMistyped) this.mistyped = read;
      if (!kinds.has(found)) this.all.push({ ...read, line: this.#lineNow() });
      kinds.add(found);
      if (returned.method !== 'state') return;
      const key = `${source} ${name}`;
      if (!isAbsent(found) || allowed?.includes(found)) this.#found.add(key);
      if (this.#found.has(key)) this.#missed.delete(key);
      else this.#missed.add(key);
    };
  }

  /** True while any read of a state may decide whether the student's fields are complete. */
  get isInDoubt(): boolean {
    if (this.#watched === true || this.#hasSeenMistyped || this.#missed.size > 0) return true;
    return this.#unseen.values().some(({ size }) => size > 0);
  }

  /** Looks at all fields of a state. @returns true if it is the first one with some field that the lab needs. */
  bringsNews(state: Returned): boolean {
    const source = sourceOfValue(state);
    const fields = this.#watched === true ? undefined : this.#watched[source];
    if (fields === undefined) return false;
    const needed = () => new Set(Object.keys(fields).filter((name) => !fields[name]?.includes('missing')));
    const unseen = this.#unseen.getOrInsertComputed(source, needed);
    const { size } = unseen;
    const visit = (value: unknown, name: string): void => {
      if (Object.hasOwn(fields, name)) {
        if (fields[name]?.includes(kindOf(value))) unseen.delete(name);
        else this.#hasSeenMistyped ||= value !== null;
      }
      if (typeof value !== 'object' || value === null) return;
      const itemName = `${name}[]`;
      if (Array.isArray(value)) for (const item of value) visit(item, itemName);
      else for (const key in value) visit((value as Record<string, unknown>)[key], key);
    };
    visit(parse(state.result), '');
    return unseen.size < size;
  }
}
