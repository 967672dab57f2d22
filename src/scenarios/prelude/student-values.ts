import type { BadValue, Returned } from '../protocol.ts';
import { FieldReads, kindOf, type NoteRead } from './field-reads.ts';
import { LargeIntegers } from './large-integers.ts';

const { stringify } = JSON;
/** Promises and JSON ask every object for these. */
const PROBES = ['then', 'toJSON'];

const INDEX = /^\d+$/;

/** A result or a state. */
interface Whole {
  returned: Returned;
  onRead: NoteRead | undefined;
}

/** The script has got null or undefined. */
interface AbsentRead {
  value: null | undefined;
  /** The name of the field; empty for a whole result. */
  key: string;
  /** Absent if no student has caused it: the state of a node that is down is undefined. */
  of?: BadValue;
}

/** Follows what a lab's code reads of results and states, to tell whether it has tripped over one of them, or over itself. */
export class StudentValues {
  fields: FieldReads = new FieldReads({}, () => undefined);
  readonly integers: LargeIntegers = new LargeIntegers();
  /** The latest read of each key, in the order of time. */
  readonly #reads = new Map<string, AbsentRead>();
  /** The value that the script is working with, if that is absent. */
  #inHand: AbsentRead | undefined;
  #beforeResult: AbsentRead | undefined;
  #latestMissing: AbsentRead | undefined;

  /** The student's value behind a TypeError that has just been thrown. */
  get culprit(): BadValue | undefined {
    return this.fields.mistyped ?? this.#inHand?.of;
  }

  result(returned: Returned): unknown {
    const value = this.integers.parse(returned.result);
    const onRead = this.fields.of(returned);
    onRead?.('', value, () => '');
    this.#latestMissing = undefined;
    this.#beforeResult = this.#reads.get('');
    this.#note(value, '', returned, '');
    return this.#watched(value, { returned, onRead }, '', '');
  }

  /** @param all null for a node that has no state. */
  states(all: readonly (Returned | null)[]): unknown[] {
    this.#latestMissing = undefined;
    this.#inHand = undefined;
    const wholes = all.map((returned) => returned && { returned, onRead: this.fields.of(returned) });
    const states = wholes.map((whole) =>
      whole ? this.#watched(this.integers.parse(whole.returned.result), whole, '', '') : undefined,
    );
    return new Proxy(states, {
      get: (target, key) => {
        const value: unknown = Reflect.get(target, key);
        if (typeof key !== 'string' || !INDEX.test(key)) return value;
        wholes[Number(key)]?.onRead?.('', value, () => '');
        this.#note(value, '', all[Number(key)], '');
        return value;
      },
    });
  }

  /** The same without following any read. */
  plainStates(all: readonly (Returned | null)[]): unknown[] {
    this.fields.hasSkippedStates = true;
    return all.map((returned) => (returned ? this.integers.parse(returned.result) : undefined));
  }

  /** A method without a result returns null, too. If the script does not use it, it cannot trip over it. */
  onUnusedResult(): void {
    if (this.#inHand?.key !== '') return;
    this.#inHand = undefined;
    this.#reads.delete('');
    if (this.#beforeResult) this.#reads.set('', this.#beforeResult);
  }

  /** The script is about to look inside a variable. */
  onUse(value: unknown, name: string): void {
    if (value !== null && value !== undefined) {
      this.#inHand = undefined;
      return;
    }
    const named = this.#reads.get(name);
    const latest =
      value === null ? [...this.#reads.values()].findLast((read) => read.value === null) : this.#latestMissing;
    this.#inHand = named && named.value === value ? named : latest;
  }

  /** @param name that of the field which has the value. */
  #watched(value: unknown, whole: Whole, path: string, name: string): unknown {
    if (typeof value !== 'object' || value === null) return value;
    const inner = new Map<string, unknown>();
    const stored = new Set<string>();
    return new Proxy(value, {
      get: (target, key) => {
        const field: unknown = Reflect.get(target, key);
        if (typeof key === 'symbol' || typeof field === 'function' || PROBES.includes(key)) return field;
        const isItem = Array.isArray(target) && INDEX.test(key);
        const own = isItem ? `${name}[]` : key;
        const place = (): string =>
          path + (isItem ? `[${key}]` : /^\w+$/.test(key) ? `.${key}` : `[${stringify(key)}]`);
        if (!stored.has(key) && !(key === 'length' && Array.isArray(target))) whole.onRead?.(own, field, place);
        if (field !== undefined && typeof field !== 'object') return this.#present(field);
        this.#note(field, key, whole.returned, place());
        if (!inner.has(key)) inner.set(key, this.#watched(field, whole, place(), own));
        return Object.isFrozen(target) ? field : inner.get(key);
      },
      // What the script stores is its own.
      set(target, key, field) {
        inner.set(String(key), field);
        stored.add(String(key));
        return Reflect.set(target, key, field);
      },
      deleteProperty(target, key) {
        inner.delete(String(key));
        return Reflect.deleteProperty(target, key);
      },
    });
  }

  #present(value: unknown): unknown {
    this.#inHand = undefined;
    return value;
  }

  #note(value: unknown, key: string, returned: Returned | null | undefined, path: string): void {
    if (value !== null && value !== undefined) return void this.#present(value);
    const read = {
      value,
      key,
      ...(returned && { of: { ...returned, path, name: key, found: kindOf(value) } }),
    };
    this.#inHand = read;
    this.#reads.delete(key);
    this.#reads.set(key, read);
    if (value === undefined) this.#latestMissing = read;
  }
}
