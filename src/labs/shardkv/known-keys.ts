import type { Rule } from '../../base/contract.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { key2shard } from '../../sdk/shardkv.ts';
import type { KvClerk } from '../../testkit/key-value/kv-clerk.ts';
import type { ShardKvCluster } from './cluster.ts';
import { shardProgress } from './contract.ts';

/** Ten keys lie in ten different shards. */
export const KEYS = 10;

/** Makes known keys, and puts a value of so many bytes under each. */
export async function putKeys(
  cluster: ShardKvCluster,
  { count = KEYS, bytes = 5, appendBytes = 5 } = {},
): Promise<KnownKeys> {
  const known = new KnownKeys(cluster, count, appendBytes);
  await known.put(bytes);
  return known;
}

/** Keys that only one clerk writes, one after the other, so that their values are known. */
export class KnownKeys {
  readonly keys: readonly string[];
  readonly #cluster: ShardKvCluster;
  readonly #clerk: KvClerk;
  readonly #values = new Map<string, string>();
  #writes = 0;
  readonly #appendBytes: number;

  /** The keys are '0', '1' and so on. */
  constructor(cluster: ShardKvCluster, count = KEYS, appendBytes = 5) {
    this.#appendBytes = appendBytes;
    this.#cluster = cluster;
    this.#clerk = cluster.mainClerk();
    this.keys = Array.from({ length: count }, (_, i) => String(i));
  }

  /** The clerk that reads and writes the keys. */
  get client(): SimNode {
    return this.#clerk.node;
  }

  /** The keys that lie in some shards. */
  in(shards: ReadonlySet<number>): string[] {
    return this.keys.filter((key) => shards.has(key2shard(key)));
  }

  async put(sizeBytes: number, keys = this.keys, property = shardProgress): Promise<void> {
    for (const key of keys) {
      const value = this.#freshValue(sizeBytes);
      await this.#cluster.soon(this.#clerk.put(key, value), property);
      this.#values.set(key, value);
    }
  }

  async check(keys = this.keys, property = shardProgress): Promise<void> {
    for (const key of keys) await this.#check(key, property);
  }

  /** Reads each key, then appends to it. */
  async checkAndAppend(keys = this.keys, property = shardProgress): Promise<void> {
    for (const key of keys) {
      await this.#check(key, property);
      const suffix = this.#freshValue(this.#appendBytes);
      await this.#cluster.soon(this.#clerk.append(key, suffix), property);
      this.#values.set(key, this.#values.get(key) + suffix);
    }
  }

  /** Reads each key, replaces its value, and reads it again. */
  async checkAndReplace(keys: readonly string[], property: Rule): Promise<void> {
    for (const key of keys) {
      await this.#check(key, property);
      await this.put(5, [key], property);
      await this.#check(key, property);
    }
  }

  async #check(key: string, property: Rule): Promise<void> {
    const value = await this.#cluster.soon(this.#clerk.get(key), property);
    // The checker knows what is wrong with a wrong value, so the test need not go on with it.
    if (value !== this.#values.get(key)) this.#cluster.expectLinearizable();
  }

  /** Values are unique, and none is part of another: a get shows whose writes it has seen. */
  #freshValue(sizeBytes: number): string {
    return `x${this.#writes++}y`.padStart(sizeBytes, 'z');
  }
}
