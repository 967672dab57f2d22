import type { Persister } from 'labs/rpc';

/** Number of changed entries after which all are written to the disk. */
const CHANGED_MAX = 20;

/** A map on a disk. A change writes what has changed lately, and now and then everything, so that a write stays short. */
export class DurableMap<Key, Value> {
  readonly #persister: Persister;
  readonly #entries = new Map<Key, Value>();
  /** Entries that have changed since all were written; null for one that is gone. */
  readonly #changed: Map<Key, Value | null>;

  constructor(persister: Persister) {
    this.#persister = persister;
    const [all, changed] = [persister.readSnapshot(), persister.readState()].map((text): [Key, Value | null][] =>
      JSON.parse(text || '[]'),
    ) as [[Key, Value][], [Key, Value | null][]];
    this.#changed = new Map(changed);
    for (const [key, value] of [...all, ...changed]) {
      if (value === null) this.#entries.delete(key);
      else this.#entries.set(key, value);
    }
  }

  get(key: Key): Value | undefined {
    return this.#entries.get(key);
  }

  keys(): Key[] {
    return [...this.#entries.keys()];
  }

  /** The value is on the disk before anything leaves this machine. */
  set(key: Key, value: Value): void {
    this.#entries.set(key, value);
    this.#save(key, value);
  }

  delete(key: Key): void {
    this.#entries.delete(key);
    this.#save(key, null);
  }

  #save(key: Key, value: Value | null): void {
    this.#changed.set(key, value);
    if (this.#changed.size > CHANGED_MAX) {
      this.#changed.clear();
      this.#persister.save('[]', JSON.stringify([...this.#entries]));
    } else this.#persister.saveState(JSON.stringify([...this.#changed]));
  }
}
