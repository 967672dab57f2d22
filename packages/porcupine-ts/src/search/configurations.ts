import { IntList } from './int-list.ts';

const INITIAL_CAPACITY = 64;
/** A configuration takes this beside its record, in the index, the stack and a chain. */
const BYTES_BESIDE = 32;
const NONE = -1;

/**
 * A set of configurations: how far a search has come in time, the state there, and which open operations have taken
 * effect.
 *
 * A record is `[event, state, completed operations…, pending operations…]`, the operations as bits. Of two records that
 * differ only in pending operations, one that used a subset of the other's replaces the other: pending operations never
 * have to take effect, so whatever can follow the larger can follow the smaller.
 */
export class Configurations {
  readonly recordLength: number;
  #records: Int32Array;
  #size = 0;
  /** A hash table with chains: the latest configuration of each bucket, and for each configuration the one before it. */
  #latestIn = new Int32Array(INITIAL_CAPACITY).fill(NONE);
  readonly #previous = new IntList();
  readonly #isReplaced = new IntList();
  /** The place in a record at which the pending operations begin. */
  readonly #pendingAt: number;

  constructor(words: { readonly completed: number; readonly pending: number }) {
    this.#pendingAt = 2 + words.completed;
    this.recordLength = this.#pendingAt + words.pending;
    this.#records = new Int32Array(INITIAL_CAPACITY * this.recordLength);
  }

  get sizeBytes(): number {
    return this.#size * (Int32Array.BYTES_PER_ELEMENT * this.recordLength + BYTES_BESIDE);
  }

  /** Adds a copy of the record, unless there is one that is as good. */
  add(record: Int32Array): 'added' | 'covered' {
    if (this.#size === this.#latestIn.length) this.#grow();
    const bucket = this.#bucketOf(record, 0);
    const latest = this.#latestIn[bucket]!;
    for (let other = latest; other !== NONE; other = this.#previous.get(other)) {
      const relation = this.#compare(record, other * this.recordLength);
      if (relation === 'covered') return 'covered';
      if (relation === 'covers') this.#isReplaced.set(other, 1);
    }
    this.#records.set(record, this.#size * this.recordLength);
    this.#previous.add(latest);
    this.#isReplaced.add(0);
    this.#latestIn[bucket] = this.#size++;
    return 'added';
  }

  at(configuration: number): Int32Array {
    return this.#records.subarray(configuration * this.recordLength, (configuration + 1) * this.recordLength);
  }

  isReplaced(configuration: number): boolean {
    return this.#isReplaced.get(configuration) === 1;
  }

  #grow(): void {
    const longer = new Int32Array(2 * this.#records.length);
    longer.set(this.#records);
    this.#records = longer;
    this.#latestIn = new Int32Array(2 * this.#size).fill(NONE);
    for (let configuration = 0; configuration < this.#size; configuration++) {
      const bucket = this.#bucketOf(longer, configuration * this.recordLength);
      this.#previous.set(configuration, this.#latestIn[bucket]!);
      this.#latestIn[bucket] = configuration;
    }
  }

  #compare(record: Int32Array, other: number): 'covered' | 'covers' | 'unrelated' {
    for (let i = 0; i < this.#pendingAt; i++) if (record[i] !== this.#records[other + i]) return 'unrelated';
    let isCovered = true;
    let covers = true;
    for (let i = this.#pendingAt; i < this.recordLength; i++) {
      const [mine, its] = [record[i]!, this.#records[other + i]!];
      if ((its & ~mine) !== 0) isCovered = false;
      if ((mine & ~its) !== 0) covers = false;
    }
    return isCovered ? 'covered' : covers ? 'covers' : 'unrelated';
  }

  #bucketOf(records: Int32Array, offset: number): number {
    let hash = 0;
    for (let i = 0; i < this.#pendingAt; i++) hash = Math.imul(hash ^ records[offset + i]!, 0x9e3779b1) ^ (hash >>> 15);
    // The high bits of a product are mixed best.
    return hash >>> Math.clz32(this.#latestIn.length - 1);
  }
}
