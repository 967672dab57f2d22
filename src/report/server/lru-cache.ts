import { createHash } from 'node:crypto';

/** A map of limited size that forgets the entry which has not been used for the longest time. */
export class LruCache<Value> {
  readonly #values = new Map<string, Value>();
  readonly #sizeMax: number;

  constructor(sizeMax: number) {
    this.#sizeMax = sizeMax;
  }

  get(key: string): Value | undefined {
    const value = this.#values.get(key);
    return value === undefined ? undefined : this.set(key, value);
  }

  set(key: string, value: Value): Value {
    this.#values.delete(key);
    this.#values.set(key, value);
    const [oldest = key] = this.#values.keys();
    if (this.#values.size > this.#sizeMax) this.#values.delete(oldest);
    return value;
  }
}

/** A short name for data, which is fit for an address and for a file. */
export function keyOf(...data: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(data)).digest('hex').slice(0, 24);
}
