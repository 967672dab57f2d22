import type { FieldKinds, ValueKind } from '../../testkit/lab-test/user-scenario.ts';
import { type BadValue, type FieldRead, isAbsent, type Returned, sourceOfValue } from '../protocol.ts';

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
  readonly #watched: FieldKinds | true;
  readonly #lineNow: () => number | undefined;
  readonly #sources = new Map<string, Map<string, Set<ValueKind>>>();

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
      const kinds = seen.getOrInsertComputed(name, () => new Set());
      const isMistyped = !isAbsent(found) && allowed?.includes(found) === false;
      if (kinds.has(found) && !isMistyped) return;
      const read = { ...returned, name, path: path(), found };
      if (isMistyped) this.mistyped = read;
      if (!kinds.has(found)) this.all.push({ ...read, line: this.#lineNow() });
      kinds.add(found);
    };
  }
}
