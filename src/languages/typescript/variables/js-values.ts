import { types } from 'node:util';
import {
  type Compound,
  quoted,
  READ_MAX,
  showValue,
  UNREAD,
  type Value,
} from '../../../harness/nodes/variables/value.ts';
import type { Probes } from '../prelude/probes.ts';

/** A value with parts that knows the object which it shows. */
export interface JsCompound extends Compound {
  /** The object, and the key of an item in it. */
  sourceOf(index: number): readonly [object: unknown, key: unknown];
}

/** An object, and the value that was read from it and from the objects in it. */
interface Cell {
  /** Undefined: nothing to see, such as an object of functions. */
  value: Value | undefined;
  /** Number of the values in it, with those of the objects in it. */
  weight: number;
  /** Has it been written since it was read, or has an object in it? */
  isWritten: boolean;
  /** The cells whose values contain this one. */
  outer: Cell[];
  /** Of a list: each element as it was read. */
  elements?: Element[];
}

interface Element {
  held: unknown;
  value: Value | undefined;
  cell: Cell | undefined;
}

/** A cell forgets further cells around it, which then count as written. Most of them are old copies of a list. */
const OUTER_MAX = 32;
const KEY_CHARS = 200;
const NO_KEYS: readonly string[] = [];

/**
 * Reads values of a node's realm from outside. No code of the submission runs for it: no getter of a field, no `toString`, no trap of a
 * proxy. A value that nothing has written since the last reading is the same object again.
 */
export class JsValues {
  readonly #probes: Probes;
  #cells = new WeakMap<object, Cell>();
  #valuesLeft = 0;
  #current: Cell | undefined;
  readonly #open: object[] = [];
  /** The cells of libraries' objects, and of all within them. No probe sees their writes, so they are read anew each time. */
  readonly #foreign = new Set<Cell>();
  #isInForeign = false;
  #named: ReadonlyMap<unknown, string> = new Map();

  constructor(probes: Probes) {
    this.#probes = probes;
  }

  /** @param object undefined: any object may have been written. */
  onWritten(object: unknown): void {
    const cell = this.#cells.get(object as object);
    if (cell !== undefined) markWritten(cell);
    if (object === undefined) this.#cells = new WeakMap();
  }

  get hasForeignObjects(): boolean {
    return this.#foreign.size > 0;
  }

  /** Begins a reading. Inside other values, the named objects are only named. */
  begin(named: ReadonlyMap<unknown, string>): void {
    this.#foreign.forEach(markWritten);
    this.#foreign.clear();
    // The last reading may have overflowed the stack halfway.
    if (this.#open.splice(0).length > 0) this.onWritten(undefined);
    this.#current = undefined;
    this.#named = named;
    this.#valuesLeft = READ_MAX.values;
  }

  /** Has a reading come across the object? */
  hasRead(object: unknown): boolean {
    return this.#cells.has(object as object);
  }

  /** Undefined for a function, and for an object that has nothing but functions. */
  read(value: unknown): Value | undefined {
    if (this.#valuesLeft-- <= 0) return UNREAD;
    if (typeof value === 'function') return undefined;
    if (typeof value === 'string') return quoted(value.length, (from, to) => value.slice(from, to));
    if (typeof value === 'symbol') return 'a symbol';
    if (typeof value !== 'object' || value === null) return showValue(String(value), KEY_CHARS);
    if (this.#open.length > 0 && this.#named.has(value)) return `→ ${this.#named.get(value)}`;
    if (this.#open.includes(value)) return '→ the outer object';
    if (this.#open.length === READ_MAX.depth) return UNREAD;
    let cell = this.#cells.get(value);
    if (cell === undefined)
      this.#cells.set(value, (cell = { value: undefined, weight: 0, isWritten: true, outer: [] }));
    const outer = this.#current;
    if (outer !== undefined && !cell.outer.includes(outer) && cell.outer.push(outer) > OUTER_MAX)
      cell.outer.splice(0, 1).forEach(markWritten);
    if (!cell.isWritten) return this.#spend(cell) ? cell.value : UNREAD;
    const left = this.#valuesLeft;
    cell.isWritten = false;
    this.#current = cell;
    this.#open.push(value);
    const wasInForeign = this.#isInForeign;
    this.#isInForeign = this.#isForeign(value) ?? wasInForeign;
    if (this.#isInForeign) this.#foreign.add(cell);
    cell.value = this.#readObject(value, cell);
    this.#isInForeign = wasInForeign;
    this.#open.pop();
    this.#current = outer;
    cell.weight = left - this.#valuesLeft;
    return cell.value;
  }

  /** Is an object an instance of a library's class? Undefined for plain data, which belongs to whatever holds it. */
  #isForeign(object: object): boolean | undefined {
    if (types.isProxy(object) || Array.isArray(object) || types.isArrayBufferView(object)) return undefined;
    const prototype = Object.getPrototypeOf(object);
    if (prototype === null || types.isProxy(prototype) || Object.getPrototypeOf(prototype) === null) return undefined;
    if (Array.prototype.includes.call(this.#probes.prototypes, prototype)) return false;
    return Object.keys(object).length > 0 || undefined;
  }

  #spend({ weight }: Cell): boolean {
    if (weight > this.#valuesLeft) return false;
    this.#valuesLeft -= weight;
    return true;
  }

  #readObject(object: object, cell: Cell): Value | JsCompound | undefined {
    if (types.isProxy(object)) return 'a proxy';
    if (Array.isArray(object)) return this.#readList(object, cell);
    if (types.isMap(object)) return this.#readEntries(object, Map.prototype.entries.call(object), true);
    if (types.isSet(object)) return this.#readEntries(object, Set.prototype.entries.call(object), false);
    // These cannot be listed. With a decorator, the bundler makes one of each private field.
    if (types.isWeakMap(object) || types.isWeakSet(object)) return undefined;
    if (types.isPromise(object)) return 'a promise';
    if (types.isDate(object)) return `Date ${Date.prototype.getTime.call(object)}`;
    if (types.isArrayBufferView(object) || types.isAnyArrayBuffer(object)) return 'bytes';
    const names = Object.keys(object);
    if (names.length > READ_MAX.items) return `${names.length} keys`;
    const fields = names.map((name): [string, unknown] => [name, dataOf(object, name)]);
    for (const [privateNames, read] of this.#probes.privates) {
      const values = read(object) ?? [];
      for (let index = 0; index < values.length; index++) fields.push([privateNames[index] ?? '', values[index]]);
    }
    const shown = fields.flatMap(([name, field]) => {
      const value = this.read(field);
      return value === undefined ? [] : [{ name, value }];
    });
    if (shown.length === 0 && fields.length > 0) return undefined;
    const isTable = shown.some(({ name }) => !/^#?[A-Za-z_$][\w$]{0,99}$/.test(name));
    return {
      kind: isTable ? 'map' : 'struct',
      keys: shown.map(({ name }) => (!isTable || /^\d{1,20}$/.test(name) ? name : String(this.read(name)))),
      items: shown.map(({ value }) => value),
      sourceOf: (index) => [object, shown[index]?.name],
    };
  }

  #readList(list: readonly unknown[], own: Cell): Value | JsCompound | undefined {
    const { length } = list;
    if (length > READ_MAX.items) return `${length} elements`;
    const elements = (own.elements ??= []);
    const items: Value[] = [];
    let hidden = 0;
    for (let index = 0; index < length; index++) {
      const held = list[index];
      let element = elements[index];
      if (element === undefined || !this.#isKept(element, held)) {
        element = elements[index] = { held, value: this.read(held), cell: this.#cells.get(held as object) };
      }
      items.push(element.value ?? 'a function');
      if (element.value === undefined) hidden++;
    }
    elements.length = length;
    if (hidden === length && length > 0) return undefined;
    return { kind: 'list', keys: NO_KEYS, items, sourceOf: (index) => [list, index < 0 ? 'length' : index] };
  }

  /** A log grows by one entry at a time. The others need not be looked up again. */
  #isKept({ held, value, cell }: Element, now: unknown): boolean {
    if (held !== now || this.#valuesLeft-- <= 0) return false;
    if (cell === undefined) return true;
    return !cell.isWritten && cell.value === value && cell.outer.includes(this.#current as Cell) && this.#spend(cell);
  }

  #readEntries(object: object, entries: Iterable<[unknown, unknown]>, hasValues: boolean): Value | JsCompound {
    const sources: unknown[] = [];
    const [keys, items]: [string[], Value[]] = [[], []];
    for (const [key, value] of entries) {
      if (sources.push(key) > READ_MAX.items) return `more than ${READ_MAX.items} keys`;
      keys.push(showValue(this.read(key) ?? 'a function', KEY_CHARS));
      items.push(hasValues ? (this.read(value) ?? 'a function') : 'true');
    }
    return { kind: 'map', keys, items, sourceOf: (index) => [object, sources[index]] };
  }
}

function markWritten(cell: Cell): void {
  const cells = [cell];
  for (let next = cells.pop(); next !== undefined; next = cells.pop()) {
    if (!next.isWritten) cells.push(...next.outer);
    next.isWritten = true;
  }
}

/** The value of a property. That of a getter counts as a function. */
function dataOf(object: object, key: string): unknown {
  const property = Object.getOwnPropertyDescriptor(object, key);
  return property?.get ?? property?.value;
}
