import { known } from '../../base/assert.ts';
import { uniqueBy } from '../../base/group-by.ts';
import type { Reader } from '../key-value/read-without-minorities.ts';
import { Texts } from '../search/services/texts.ts';
import { lagOfGroups } from '../servers/lag.ts';
import { elect, groupsRestart, untilElected } from './group-faults.ts';
import { oldRequests } from './message-faults.ts';
import type { PointRun } from './point-run.ts';
import type { DrawnEvent, SmallWorkload } from './small-workload.ts';
import { isUsableKey, type Store } from './store.ts';

/** Limits of Raft's state: a snapshot after every entry, or the course's usual one. */
export const SMALL_LOGS: readonly number[] = [1, 1_000];
/** One value of this length fills such a log. */
const FILLER_CHARS = 1_000;

/** The clerks of a small workload on a store, which is about one key. */
export class StoreClients<Clerk extends Reader> {
  readonly key: string;
  readonly texts: Texts;
  readonly #store: Store<Clerk>;
  readonly #run: PointRun;
  /** In a sharded store, the first one moves together with the key, and the second one stays. */
  readonly otherKeys: readonly string[];
  readonly #idle: Clerk[] = [];
  /** Clerks that have read the key, and so may remember a group that has since lost it. */
  readonly #sleepers: Clerk[] = [];

  constructor(store: Store<Clerk>, run: PointRun) {
    this.#store = store;
    this.#run = run;
    // Values that recur would hide which write has taken effect.
    this.texts = new Texts(run.draws, { clients: Number.POSITIVE_INFINITY, largeShare: 0 });
    const drawn = this.texts.key();
    this.key = isUsableKey(store, drawn) ? drawn : 'k';
    const keys = uniqueBy([this.key, ...'abcdefgh'], (key) => store.shards?.shardOf(key) ?? key);
    this.otherKeys = keys.slice(1, store.shards ? 3 : 2);
  }

  /** All parts of a workload but its operations and events. */
  get workload(): Omit<SmallWorkload, 'act'> {
    const { cluster, groups } = this.#store;
    return {
      cluster,
      groups,
      events: [],
      observed: observedOf(this.#store),
      setUp: () => this.open(),
      soon: (calls) => cluster.soon(calls),
      readBack: () => this.readBack(),
    };
  }

  async open(): Promise<void> {
    const { shards, groups } = this.#store;
    await shards?.open([this.key, ...this.otherKeys.slice(0, 1)]);
    // A clerk that comes to a new group mostly asks its first server. A detour would hide that it has forgotten its earlier attempts.
    if (shards && this.#run.random.chance(0.8))
      await Promise.all(groups().map((group) => elect(group, known(group.servers[0], 'server'))));
    await untilElected(groups());
  }

  /** Call it before anything happens, since one of the events keeps requests. */
  makeEvents({ movesShards = true } = {}): DrawnEvent[] {
    const { cluster, groups, shards } = this.#store;
    const run = this.#run;
    const write = {
      what: 'another clerk writes the key',
      chance: 0.7,
      times: [1, 2, 3],
      happen: () => run.attempt(this.write(this.key)),
    };
    const fill = (key: string) => this.write(key, this.texts.value().padEnd(FILLER_CHARS, '.'));
    const snapshot = {
      what: 'long values fill the log',
      chance: 0.7,
      isPossible: () => (cluster.maxRaftState ?? 0) > 1,
      happen: () => run.attempt(Promise.all(this.otherKeys.map(fill))),
    };
    if (shards === undefined || !movesShards) return [write, snapshot, groupsRestart(groups)];
    const move = {
      what: 'the key’s shard moves',
      isPossible: shards.mayMove,
      happen: () => run.attempt(shards.move()),
    };
    return [
      move,
      write,
      { ...move, chance: 0.3, times: [1, 2, 3] },
      snapshot,
      groupsRestart(groups),
      oldRequests(cluster, shards.isStep),
    ];
  }

  /** Lends a clerk that has no operation in progress. */
  async with<T>(use: (clerk: Clerk) => Promise<T>): Promise<T> {
    const clerk = this.#idle.pop() ?? this.#store.cluster.clerk();
    const result = await use(clerk);
    this.#idle.push(clerk);
    return result;
  }

  write(key: string, value: string = this.texts.value()): Promise<unknown> {
    return this.with(async (clerk) => (await this.#store.operations.write(clerk, key, value))());
  }

  async writeAll(): Promise<void> {
    for (const key of [this.key, ...this.otherKeys]) await this.#store.cluster.soon(this.write(key));
  }

  /** Lets a new clerk read the key. It does nothing more until the key is read back. */
  async addSleeper(): Promise<void> {
    const clerk = this.#store.cluster.clerk();
    await this.#store.cluster.soon(clerk.get(this.key));
    this.#sleepers.push(clerk);
  }

  /** The sleepers come after a write, so that a former owner which still serves the key gives itself away. */
  async readBack(): Promise<void> {
    const { cluster } = this.#store;
    await cluster.soon(this.write(this.key));
    for (const clerk of this.#sleepers) await cluster.soon(clerk.get(this.key));
    for (const key of [this.key, ...this.otherKeys]) await cluster.soon(this.with((clerk) => clerk.get(key)));
  }
}

export function observedOf<Clerk extends Reader>({ cluster, groups }: Store<Clerk>): SmallWorkload['observed'] {
  return {
    judge: () => cluster.expectLinearizable(),
    lag: () => lagOfGroups(groups()),
    stats: () => cluster.statsWith(groups().flatMap(({ servers }) => servers).length || 1, cluster.history.completed),
  };
}
