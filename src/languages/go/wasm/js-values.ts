import type { ProcessFiles } from './files/process-files.ts';

/** A value of JavaScript, as far as Go's standard library asks for any. */
export type JsValue = number | string | boolean | null | undefined | JsTable | Uint8Array;

/** The program that calls a function of a table. */
export interface JsCaller {
  readonly files: ProcessFiles;
}

/** An object without a prototype, whose own properties are all that a program can reach. */
export interface JsTable {
  [name: string]: JsValue | ((this: JsCaller, ...args: JsValue[]) => JsValue);
}

export function table(properties: JsTable): JsTable {
  return Object.assign(Object.create(null), properties);
}

/** Go's reference for a value that is no number: the upper half of a NaN, with the value's type. */
const NAN_HEAD = 0x7ff80000;
const TYPE_FLAGS: Record<string, number> = { object: 1, string: 2, symbol: 3, function: 4 };
/** The global object has this id in every program (`syscall/js`), and its glue the next one. */
const GLOBAL_ID = 5;

/** The references to JavaScript values that a Go program holds, as `syscall/js` counts them. */
export class JsValues {
  readonly #values: unknown[];
  readonly #ids: Map<unknown, number>;
  readonly #counts: number[];
  readonly #free: number[];

  /** @param from the global object; or what another program holds, to begin with the same. */
  constructor(from: JsTable | JsValues) {
    if (from instanceof JsValues) {
      this.#values = [...from.#values];
      this.#ids = new Map(from.#ids);
      this.#counts = [...from.#counts];
      this.#free = [...from.#free];
      return;
    }
    this.#values = [Number.NaN, 0, null, true, false, from, table({ _pendingEvent: null })];
    this.#ids = new Map(this.#values.map((value, id) => [value, id]));
    this.#counts = this.#values.map(() => Number.POSITIVE_INFINITY);
    this.#free = [];
  }

  load(view: DataView, address: number): unknown {
    const float = view.getFloat64(address, true);
    if (float === 0) return undefined;
    if (!Number.isNaN(float)) return float;
    return this.#values[view.getUint32(address, true)];
  }

  store(view: DataView, address: number, value: unknown): void {
    if (value === undefined || (typeof value === 'number' && value !== 0 && !Number.isNaN(value))) {
      view.setFloat64(address, value ?? 0, true);
      return;
    }
    let id = this.#ids.get(value);
    if (id === undefined) {
      id = this.#free.pop() ?? this.#values.length;
      this.#values[id] = value;
      this.#counts[id] = 0;
      this.#ids.set(value, id);
    }
    this.#counts[id] = (this.#counts[id] ?? 0) + 1;
    const flag = value === null ? 0 : (TYPE_FLAGS[typeof value] ?? 0);
    view.setUint32(address + 4, NAN_HEAD | flag, true);
    view.setUint32(address, id, true);
  }

  release(id: number): void {
    const count = (this.#counts[id] ?? 0) - 1;
    this.#counts[id] = count;
    if (count > 0) return;
    this.#ids.delete(this.#values[id]);
    this.#values[id] = null;
    this.#free.push(id);
  }

  isGlobal(value: unknown): boolean {
    return value === this.#values[GLOBAL_ID];
  }
}

/** A property of a value: its own, or none. */
export function propertyOf(value: unknown, name: string): unknown {
  if (value instanceof Uint8Array) return name === 'length' ? value.length : undefined;
  return typeof value === 'object' && value !== null && Object.hasOwn(value, name)
    ? (value as JsTable)[name]
    : undefined;
}
