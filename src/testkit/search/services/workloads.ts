import type { RandomStream } from '../../../base/random.ts';
import { EVERYDAY_TEXTS, ODD_TEXTS } from '../../key-value/everyday-texts.ts';
import type { Reader } from '../../key-value/read-without-minorities.ts';
import type { VersionedClerk } from '../../key-value/versioned/versioned-clerk.ts';
import type { Draws } from '../draws.ts';
import type { Workload } from './client-pool.ts';

/** Every kind of key and value that the instructions allow. */
export const ANY_TEXTS: readonly string[] = [...new Set([...ODD_TEXTS, ...EVERYDAY_TEXTS])];
/** With more concurrent clients, equal values leave the checker too many orders to try. */
const CLIENTS_WITH_EQUAL_VALUES = 6;
const LARGE_VALUES_MAX = 2;
const STEMS = ['v0', 'v1', 'v2'];

/** The keys and values of a run. Its values are unique and of some size, or a few short ones that recur, or both. */
export class Texts {
  readonly keys: readonly string[];
  readonly #draws: Draws;
  readonly #recurring: readonly string[];
  readonly #recurringShare: number;
  readonly #chars: number;
  #largeLeft: number;
  #count = 0;

  /** @param largeShare the share of the runs with a few values of up to 80 kB. */
  constructor(
    draws: Draws,
    { clients, largeShare, keys }: { clients: number; largeShare: number; keys?: readonly string[] },
  ) {
    const { random } = draws;
    this.#draws = draws;
    this.keys = keys ?? Array.from({ length: random.pick([1, 1, 2, 2, 4]) }, (_, i) => `k${i}`);
    this.#recurring = [...STEMS.slice(0, random.int(1, 2)), ''];
    this.#recurringShare = clients <= CLIENTS_WITH_EQUAL_VALUES ? random.pick([0, 0.2, 0.5, 1]) : 0;
    this.#chars = random.chance(0.3) ? draws.quantity('chars', [20, 600]) : 0;
    this.#largeLeft = random.chance(largeShare) ? LARGE_VALUES_MAX : 0;
  }

  key(): string {
    return this.#draws.random.pick(this.keys);
  }

  value(): string {
    const { random } = this.#draws;
    if (random.chance(this.#recurringShare)) return random.pick(this.#recurring);
    const stem = random.pick(STEMS);
    const isLarge = this.#largeLeft > 0 && random.chance(0.3);
    if (isLarge) this.#largeLeft--;
    const chars = isLarge ? this.#draws.quantity('chars', [10_000, 80_000]) : this.#chars;
    return `${`x ${++this.#count} ${stem} `.padEnd(chars, '.')}y`;
  }
}

/** The operations of a key/value store's clients. */
export interface StoreWorkload<Clerk> extends Workload<Clerk> {
  /** The keys that may have been written. */
  readonly keys: readonly string[];
  /** Replaces the value of a key that nobody else writes at present. */
  replace(clerk: Clerk, key: string, value: string): Promise<unknown>;
}

export interface AppendingClerk extends Reader {
  put(key: string, value: string): Promise<unknown>;
  append(key: string, value: string): Promise<unknown>;
}

/** Draws a mix of operations: one or two of the usual ones, and any number of the others. */
function drawMix<T>({ random }: Draws, usual: readonly T[], others: readonly T[]): T[] {
  const one = random.pick(usual);
  return [one, one, ...[...usual, ...others].filter(() => random.chance(0.5))];
}

/** Gets, puts and appends. */
export function appendWorkload<Clerk extends AppendingClerk>(
  newClient: () => Clerk,
  draws: Draws,
  texts: Texts,
): StoreWorkload<Clerk> {
  const mix = drawMix(draws, ['append', 'append', 'put'] as const, ['get', 'get'] as const);
  return {
    keys: texts.keys,
    newClient,
    replace: (clerk, key, value) => clerk.put(key, value),
    async operate(clerk) {
      const [op, key] = [draws.random.pick(mix), texts.key()];
      if (op === 'get') return void (await clerk.get(key));
      await clerk[op](key, texts.value());
      return (reader) => reader.get(key);
    },
  };
}

/** No key gets this far. A version that a key reaches later would let a delayed put succeed after it was refused. */
const UNREACHED_VERSION = 1_000_000;
const MISSING_KEY = 'missing';

/** Gets, and puts with the latest version that anybody has seen, with an older one, and with a wrong one. */
export function versionedWorkload(
  newClient: () => VersionedClerk,
  draws: Draws,
  texts: Texts,
): StoreWorkload<VersionedClerk> {
  const mix = drawMix(draws, ['put'] as const, ['get', 'get', 'stale put', 'wrong put'] as const);
  const versions = new Map<string, number>();
  const learn = (key: string, version: number) => versions.set(key, Math.max(version, versions.get(key) ?? 0));
  const get = async (clerk: VersionedClerk, key: string) => learn(key, (await clerk.get(key)).version);
  const put = async (clerk: VersionedClerk, key: string, value: string, version: number) => {
    const answer = await clerk.put(key, value, version);
    if (answer === 'OK') learn(key, version + 1);
    else await get(clerk, key);
  };
  return {
    keys: texts.keys,
    newClient,
    replace: (clerk, key, value) => put(clerk, key, value, versions.get(key) ?? 0),
    async operate(clerk) {
      const { random } = draws;
      const op = random.pick(mix);
      const key = op === 'wrong put' && random.chance(0.5) ? MISSING_KEY : texts.key();
      if (op === 'get') return void (await get(clerk, key));
      const latest = versions.get(key) ?? 0;
      const version = op === 'put' ? latest : op === 'stale put' ? random.int(0, latest) : wrongVersion(random, key);
      await put(clerk, key, texts.value(), version);
      return (reader) => get(reader, key);
    },
  };
}

function wrongVersion(random: RandomStream, key: string): number {
  return key === MISSING_KEY ? random.int(1, 2) : UNREACHED_VERSION;
}
