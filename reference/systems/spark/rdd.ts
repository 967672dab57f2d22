import { shardOf } from '../shared/shard-of.ts';

export type Pair<K, V> = readonly [K, V];

/** The origin of an RDD: its lineage, of which everything can be computed again. */
export interface Lineage<T> {
  /** Empty for data that comes from files or from the program. */
  readonly parents: readonly Rdd<unknown>[];
  /**
   * Wide: a partition needs records of all partitions of its parent, which are shuffled by key. Else it needs the
   * partition with the same number of each parent (narrow).
   */
  readonly isWide?: boolean;
  readonly partitions: number;
  /** True when equal keys are in the same partition, where {@link partitionOf} says. */
  readonly isPartitioned?: boolean;
  /** Files with the records of each partition, for data that comes from there. */
  readonly files?: readonly string[];
  /** Makes a partition from the records that it needs, one after the other. */
  compute(inputs: readonly Iterable<unknown>[], partition: number): Iterable<T>;
}

export type Action = 'collect' | 'save';

/** The part of the connection to the cluster that RDDs need. */
interface Context {
  /** Returns the id of a new RDD. */
  register(rdd: Rdd<unknown>): number;
  /** Carries an action out, and returns its result for each partition. */
  act<Result>(rdd: Rdd<unknown>, action: Action): Promise<Result[]>;
}

/** The partition of a key, when there are so many. */
export function partitionOf(key: unknown, partitions: number): number {
  return shardOf(JSON.stringify(key), partitions);
}

/** The name of a partition, `rdd/partition`. */
export function nameOf(rdd: number, partition: number): string {
  return `${rdd}/${partition}`;
}

/**
 * A resilient distributed dataset: read-only, partitioned, and not there before somebody asks for it. Transformations
 * return a new one at once; actions (`collect`, `count`, `reduce`, `save`) have it computed.
 */
export class Rdd<T> {
  readonly id: number;
  readonly lineage: Lineage<T>;
  isCached = false;
  isCheckpointed = false;
  readonly #context: Context;

  constructor(context: Context, lineage: Lineage<T>) {
    this.#context = context;
    this.lineage = lineage;
    this.id = context.register(this as Rdd<unknown>);
  }

  /** Keeps partitions in the memory of the workers that have computed them. */
  cache(): this {
    this.isCached = true;
    return this;
  }

  /** Has the partitions written to GFS before they are used, so that nothing before them is ever computed again. */
  checkpoint(): this {
    this.isCheckpointed = true;
    return this;
  }

  mapPartitions<U>(transform: (records: Iterable<T>) => Iterable<U>, keepsKeys = false): Rdd<U> {
    const { partitions, isPartitioned = false } = this.lineage;
    return new Rdd(this.#context, {
      parents: [this as Rdd<unknown>],
      partitions,
      isPartitioned: isPartitioned && keepsKeys,
      compute: ([records]) => transform(records as Iterable<T>),
    });
  }

  map<U>(f: (record: T) => U): Rdd<U> {
    return this.flatMap((record) => [f(record)]);
  }

  flatMap<U>(f: (record: T) => Iterable<U>): Rdd<U> {
    return this.mapPartitions(function* (records) {
      for (const record of records) yield* f(record);
    });
  }

  filter(isWanted: (record: T) => boolean): Rdd<T> {
    return this.mapPartitions(function* (records) {
      for (const record of records) if (isWanted(record)) yield record;
    }, true);
  }

  /** The records of both. They have equally many partitions. */
  union(other: Rdd<T>): Rdd<T> {
    return new Rdd(this.#context, {
      parents: [this, other] as Rdd<unknown>[],
      partitions: this.lineage.partitions,
      *compute(inputs) {
        for (const records of inputs) yield* records as Iterable<T>;
      },
    });
  }

  distinct(): Rdd<T> {
    return this.map((record) => [record, null] as const)
      .reduceByKey(() => null)
      .map(([record]) => record);
  }

  mapValues<K, V, U>(this: Rdd<Pair<K, V>>, f: (value: V) => U): Rdd<Pair<K, U>> {
    return this.mapPartitions(function* (pairs) {
      for (const [key, value] of pairs) yield [key, f(value)] as const;
    }, true);
  }

  values<K, V>(this: Rdd<Pair<K, V>>): Rdd<V> {
    return this.map(([, value]) => value);
  }

  /** Brings equal keys together: a shuffle, unless they are together already. */
  partitionBy<K, V>(this: Rdd<Pair<K, V>>, partitions = this.lineage.partitions): Rdd<Pair<K, V>> {
    if (this.lineage.isPartitioned && this.lineage.partitions === partitions) return this;
    return new Rdd(this.#context, {
      parents: [this as Rdd<unknown>],
      isWide: true,
      partitions,
      isPartitioned: true,
      compute: ([pairs]) => pairs as Iterable<Pair<K, V>>,
    });
  }

  /** Each worker combines what it has before the shuffle, so that less is sent. */
  reduceByKey<K, V>(this: Rdd<Pair<K, V>>, combine: (a: V, b: V) => V): Rdd<Pair<K, V>> {
    const combined = (pairs: Iterable<Pair<K, V>>) => byKey(pairs, (value) => value, combine);
    return this.mapPartitions(combined, true).partitionBy().mapPartitions(combined, true);
  }

  groupByKey<K, V>(this: Rdd<Pair<K, V>>): Rdd<Pair<K, V[]>> {
    const grouped = (pairs: Iterable<Pair<K, V>>) =>
      byKey<K, V, V[]>(
        pairs,
        (value) => [value],
        (values, [value]) => {
          values.push(value as V);
          return values;
        },
      );
    return this.partitionBy().mapPartitions(grouped, true);
  }

  /** All pairs of values with the same key. Data that is partitioned in the same way needs no shuffle. */
  join<K, V, W>(this: Rdd<Pair<K, V>>, other: Rdd<Pair<K, W>>): Rdd<Pair<K, Pair<V, W>>> {
    const { partitions } = this.lineage;
    const [left, right] = [this.groupByKey(), other.partitionBy(partitions).groupByKey()];
    return new Rdd(this.#context, {
      parents: [left, right] as Rdd<unknown>[],
      partitions,
      isPartitioned: true,
      *compute([lefts, rights]) {
        const found = new Map([...(rights as Iterable<Pair<K, W[]>>)].map(([key, values]) => [textOf(key), values]));
        for (const [key, values] of lefts as Iterable<Pair<K, V[]>>) {
          for (const v of values) for (const w of found.get(textOf(key)) ?? []) yield [key, [v, w] as const] as const;
        }
      },
    });
  }

  async collect(): Promise<T[]> {
    return (await this.#context.act<T[]>(this as Rdd<unknown>, 'collect')).flat();
  }

  async count(): Promise<number> {
    const counts = await this.mapPartitions((records) => [[...records].length]).collect();
    return counts.reduce((sum, count) => sum + count, 0);
  }

  async reduce(combine: (a: T, b: T) => T): Promise<T> {
    const partial = this.mapPartitions((records) => {
      const all = [...records];
      return all.length === 0 ? [] : [all.reduce(combine)];
    });
    return (await partial.collect()).reduce(combine);
  }

  /** Writes each partition to a file of its own in GFS. @returns the names of the files. */
  save(): Promise<string[]> {
    return this.#context.act<string>(this as Rdd<unknown>, 'save');
  }
}

function textOf(key: unknown): string {
  return JSON.stringify(key);
}

function byKey<K, V, R>(pairs: Iterable<Pair<K, V>>, first: (value: V) => R, combine: (a: R, b: R) => R): Pair<K, R>[] {
  const found = new Map<string, Pair<K, R>>();
  for (const [key, value] of pairs) {
    const text = textOf(key);
    const before = found.get(text);
    found.set(text, [key, before === undefined ? first(value) : combine(before[1], first(value))]);
  }
  return [...found.values()];
}
