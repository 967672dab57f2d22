import { known } from '../../base/assert.ts';
import { uniqueBy } from '../../base/group-by.ts';
import type { Rpc } from '../../harness/network/rpc.ts';
import type { Reader, Service } from '../key-value/read-without-minorities.ts';
import type { VersionedClerk } from '../key-value/versioned/versioned-clerk.ts';
import { type AppendingClerk, Texts } from '../search/services/workloads.ts';
import { lagOfGroups } from '../servers/lag.ts';
import type { ServerGroup } from '../servers/server-group.ts';
import { elect, groupsRestart, untilElected } from './group-faults.ts';
import { oldRequests } from './message-faults.ts';
import type { DrawnEvent, PointRun, SmallWorkload } from './small-workload.ts';

/** A key/value service of any lab, on one server, one group or several. */
export interface Store<Clerk extends Reader> {
  cluster: Service<Clerk>;
  operations: Operations<Clerk>;
  groups(): readonly ServerGroup[];
  shards?: Shards;
}

/** Two groups, between which the shards of some keys move to and fro. */
export interface Shards {
  /** Makes the first configuration. */
  open(moving: readonly string[]): Promise<unknown>;
  shardOf(key: string): number;
  /** False while a move is under way, if moves may not overlap. */
  mayMove(): boolean;
  move(): Promise<unknown>;
  /** Begins to move a key's shard, and stalls once it is frozen. Absent if no controller moves shards. @returns what finishes the move. */
  beginMove?(key: string): Promise<() => Promise<unknown>>;
  /** Tells whether an RPC to a group is a step of a move. */
  isStep(rpc: Rpc): boolean;
}

/** Reads what an operation needs to know. @returns what makes the operation. */
export type Operation<Clerk> = (clerk: Clerk, key: string, value: string) => Promise<() => Promise<unknown>>;

/** The operations of a lab's clerks. */
export interface Operations<Clerk> {
  /** Changes a key, in a way that shows if it happens twice. */
  write: Operation<Clerk>;
  /** The other kind of write: one that replaces what was appended, or one that must get ErrNoKey. */
  otherWrite: Operation<Clerk>;
  /** A put that follows a write. With versions, it must get ErrVersion. */
  followUp: Operation<Clerk>;
  /** About ten operations, with every kind of result. */
  basics(clerk: Clerk, other: Clerk): (() => Promise<unknown>)[];
}

export const reading: Operation<Reader> = async (clerk, key) => {
  await clerk.get(key);
  return () => clerk.get(key);
};

/** The get lets a clerk find the leader, as it does before a put with a version. */
function blind(op: 'put' | 'append'): Operation<AppendingClerk> {
  return async (clerk, key, value) => {
    await clerk.get(key);
    return () => clerk[op](key, value);
  };
}

export const APPENDS: Operations<AppendingClerk> = {
  write: blind('append'),
  otherWrite: blind('put'),
  followUp: blind('put'),
  basics: (clerk, other) => [
    () => clerk.get('a'),
    () => clerk.put('a', 'x'),
    () => clerk.get('a'),
    () => clerk.append('b', 'y'),
    () => other.get('b'),
    () => other.append('a', 'z'),
    () => other.append('a', 'z'),
    () => clerk.get('a'),
    () => clerk.put('a', ''),
    () => other.get('a'),
  ],
};

function versioned(choose: (current: number) => number): Operation<VersionedClerk> {
  return async (clerk, key, value) => {
    const { version } = await clerk.get(key);
    return () => clerk.put(key, value, choose(version));
  };
}

export const VERSIONS: Operations<VersionedClerk> = {
  write: versioned((current) => current),
  otherWrite: (clerk, key, value) => versioned(() => 1)(clerk, `${key} is missing`, value),
  followUp: async (clerk, key, value) => () => clerk.put(key, value, 0),
  basics: (clerk, other) => [
    () => clerk.get('a'),
    () => clerk.put('a', 'x', 0),
    () => other.get('a'),
    () => other.put('a', '', 1),
    () => clerk.get('a'),
    () => clerk.put('a', 'created again', 0),
    () => clerk.put('a', 'too late', 1),
    () => clerk.put('a', 'too early', 3),
    () => other.get('a'),
    () => other.put('b', 'no such key', 1),
    () => clerk.get('b'),
  ],
};

/** Go finds the shard of a key by its bytes, and our checks by its UTF-16 units. So a sharded store gets only keys for which these agree. */
export function isUsableKey({ shards }: Pick<Store<Reader>, 'shards'>, key: string): boolean {
  return shards === undefined || Buffer.byteLength(key) === key.length;
}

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
    const snapshot = this.#fillingLog();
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

  /** Events that all happen. What a snapshot leaves out may matter only while a move is stuck, so clerks write at once. */
  makeRestartEvents(): DrawnEvent[] {
    const keys = [this.key, ...this.otherKeys];
    const write = {
      what: 'clerks write all keys',
      happen: () => this.#run.attempt(Promise.all(keys.map((key) => this.write(key)))),
    };
    return [this.#fillingLog(), groupsRestart(this.#store.groups), write].map((event) => ({ ...event, chance: 1 }));
  }

  #fillingLog(): DrawnEvent {
    const fill = (key: string) => this.write(key, this.texts.value().padEnd(FILLER_CHARS, '.'));
    return {
      what: 'long values fill the log',
      chance: 0.7,
      isPossible: () => (this.#store.cluster.maxRaftState ?? 0) > 1,
      happen: () => this.#run.attempt(Promise.all(this.otherKeys.map(fill))),
    };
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
