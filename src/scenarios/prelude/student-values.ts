import type { AbsentValue, Returned } from '../protocol.ts';

const { parse, stringify } = JSON;
/** Promises and JSON ask every object for these. */
const PROBES = ['then', 'toJSON'];

/** The script has got null or undefined. */
interface AbsentRead {
  value: null | undefined;
  /** The name of the field; empty for a whole result. */
  key: string;
  /** Absent if no student has caused it: the state of a node that is down is undefined. */
  of?: AbsentValue;
}

/** Follows what a lab's code reads of results and states, to tell whether it has tripped over one of them, or over itself. */
export class StudentValues {
  /** The latest read of each key, in the order of time. */
  readonly #reads = new Map<string, AbsentRead>();
  /** The value that the script is working with, if that is absent. */
  #inHand: AbsentRead | undefined;
  #beforeResult: AbsentRead | undefined;
  #latestMissing: AbsentRead | undefined;

  /** The student's value behind a TypeError that has just been thrown. */
  get culprit(): AbsentValue | undefined {
    return this.#inHand?.of;
  }

  result(returned: Returned): unknown {
    const value: unknown = parse(returned.result);
    this.#latestMissing = undefined;
    this.#beforeResult = this.#reads.get('');
    this.#note(value, '', returned, '');
    return this.#watched(value, returned, '');
  }

  /** @param all null for a node that has no state. */
  states(all: readonly (Returned | null)[]): unknown[] {
    this.#latestMissing = undefined;
    this.#inHand = undefined;
    const states = all.map((each) => (each ? this.#watched(parse(each.result), each, '') : undefined));
    return new Proxy(states, {
      get: (target, key) => {
        const value: unknown = Reflect.get(target, key);
        if (typeof key === 'string' && /^\d+$/.test(key)) this.#note(value, '', all[Number(key)], '');
        return value;
      },
    });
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

  #watched(value: unknown, returned: Returned, path: string): unknown {
    if (typeof value !== 'object' || value === null) return value;
    const inner = new Map<string, unknown>();
    return new Proxy(value, {
      get: (target, key) => {
        const field: unknown = Reflect.get(target, key);
        if (typeof key === 'symbol' || typeof field === 'function' || PROBES.includes(key)) return field;
        if (field !== undefined && typeof field !== 'object') return this.#present(field);
        const place =
          path + (Array.isArray(target) ? `[${key}]` : /^\w+$/.test(key) ? `.${key}` : `[${stringify(key)}]`);
        this.#note(field, key, returned, place);
        if (!inner.has(key)) inner.set(key, this.#watched(field, returned, place));
        return Object.isFrozen(target) ? field : inner.get(key);
      },
      // What the script stores is its own.
      set(target, key, field) {
        inner.set(String(key), field);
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
    const read = { value, key, ...(returned && { of: { ...returned, path, isNull: value === null } }) };
    this.#inHand = read;
    this.#reads.delete(key);
    this.#reads.set(key, read);
    if (value === undefined) this.#latestMissing = read;
  }
}
