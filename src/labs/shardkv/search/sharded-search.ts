import type { RandomStream } from '../../../base/random.ts';
import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import type { Reader } from '../../../testkit/key-value/read-without-minorities.ts';
import { expectSizes, isTrimmed } from '../../../testkit/key-value/sizes.ts';
import { background } from '../../../testkit/lab-test/background.ts';
import { within } from '../../../testkit/lab-test/within.ts';
import type { Draws } from '../../../testkit/search/draws.ts';
import { Nemesis } from '../../../testkit/search/nemesis.ts';
import { ClientPool } from '../../../testkit/search/services/client-pool.ts';
import type { StoreWorkload } from '../../../testkit/search/services/workloads.ts';
import type { Cluster } from '../../../testkit/servers/cluster.ts';
import type { ServerGroup } from '../../../testkit/servers/server-group.ts';
import { followersOf, replaySlowly } from './group-faults.ts';
import { MigrationFaults, type Parties } from './migration-faults.ts';

interface ShardedCluster extends Cluster {
  readonly maxRaftState: number;
  readonly servers: readonly SimNode[];
  readonly history: { readonly pending: readonly { client: string }[] };
  soon<T>(promise: Promise<T>): Promise<T>;
  expectLinearizable(): void;
}

/** The differences between the two sharded labs. */
export interface ShardedLab<Clerk> extends Parties {
  workload: StoreWorkload<Clerk>;
  /** The Raft group that keeps the configurations, if it is one. */
  ctrlers?: ServerGroup;
  /** False if a clerk may count on a network that delivers each request at most once. */
  duplicates: boolean;
  /** Changes a key so that the loss of any earlier write stays visible. */
  write(clerk: Clerk, key: string, value: string): Promise<unknown>;
  /** Makes a random change of the configuration. */
  change(): Promise<void>;
  /** Waits for changes that nothing hinders any more. @throws PropertyViolated when that takes too long. */
  expectChanged(changes: Promise<void>): Promise<void>;
  /** The groups to which the latest configuration assigns the keys of the workload. */
  owners(): Promise<ServerGroup[]>;
}

/** A call of the controller may take 30 s, and most of that must be left when the faults are over. */
const ROUND_MS = 9_000;
const ROUND_EVENTS = 3_000;
const POLL_MS = 10;
/** The next change does not wait longer for a shard. */
const MIGRATION_MS = 700;
const STUCK_MS = 2_000;
const CAMPAIGN_MS = 1_500;
/** A server may look at the size of its log only when it applies an entry, or only now and then. */
const TRIMMING = { entries: 10, pauseMs: 500 };

export const SNAPSHOT_LIMITS = [-1, -1, -1, 1, 1, 1, 1, 400, 1_000];
export const GROUP_SIZES = [...Array<number>(14).fill(3), 4, 5];

/** The part of a run of the search that is the same in both sharded labs. */
export class ShardedSearch<Clerk extends Reader> {
  readonly pool: ClientPool<Clerk>;
  readonly #cluster: ShardedCluster;
  readonly #lab: ShardedLab<Clerk>;
  readonly #draws: Draws;
  readonly #random: RandomStream;
  readonly #nemesis: Nemesis;
  readonly #migrations: MigrationFaults;
  readonly #sleepers: Sleepers<Clerk>;
  /** The share of the steps of a migration at which clients begin operations. */
  #eagerness = 0;
  #isDisturbing = false;
  #writes = 0;

  constructor(cluster: ShardedCluster, lab: ShardedLab<Clerk>, draws: Draws) {
    this.#cluster = cluster;
    this.#lab = lab;
    this.#draws = draws;
    this.#random = draws.random;
    const serves = (server: SimNode) => lab.groups().some(({ watch }) => watch.leads(server));
    // The pool sends readers to a rival of the last server that has answered, and leaders of two groups are no rivals.
    this.pool = new ClientPool(cluster, lab.workload, {
      size: draws.clients([2, 4]),
      servers: cluster.servers,
      serves: (server) => lab.groups().some((group) => isContested(group) && group.watch.leads(server)),
    });
    this.#nemesis = new Nemesis(cluster, {
      groups: () => this.#raftGroups,
      clients: () => this.pool.nodes,
      crashes: true,
      duplicates: lab.duplicates,
      riggedShare: 0.1,
    });
    cluster.faults.mayOmit = (isRepair) => this.#isDisturbing && !isRepair;
    const write = (clerk: Clerk, key: string) => this.#write(clerk, key);
    this.#sleepers = new Sleepers(cluster, { pool: this.pool, random: draws.random, write, serves });
    this.#migrations = new MigrationFaults(cluster, lab, {
      triggers: this.#nemesis.triggers,
      onStep: () => this.#work(),
    });
  }

  /** Plays rounds of changes and faults. In the end the state must survive a failover and a restart of all servers. */
  async play(): Promise<void> {
    const random = this.#random;
    await this.write();
    for (let rounds = random.pick([1, 1, 1, 1, 1, 1, 2]); rounds > 0; rounds--) await this.#playRound();
    await this.#expectTrimmed();
    const owners = await this.#lab.owners();
    const takesSnapshots = this.#cluster.maxRaftState >= 0;
    this.#sleepers.add(random.pick(this.#lab.workload.keys), { isInDoubt: true });
    // Mostly snapshots make the states of replicas differ, and only a long log takes time to replay.
    if (random.chance(takesSnapshots ? 0.85 : 0.3)) await Promise.all(owners.map((group) => this.#failOver(group)));
    await this.write();
    await this.verify();
    if (random.chance(takesSnapshots ? 0.1 : 0.7)) await Promise.all(owners.map(replaySlowly));
    else for (const group of this.#lab.groups()) group.restartAll();
    await this.write();
    if (random.chance(0.7)) await this.#duplicateMany();
    await this.#soon(this.#sleepers.finish());
    await this.verify();
  }

  /** Reads all keys, with clerks whose configuration may be stale. @throws PropertyViolated when the history is wrong. */
  async verify(): Promise<void> {
    for (const key of this.#lab.workload.keys) await this.#soon(this.pool.with((clerk) => clerk.get(key)));
    this.#cluster.expectLinearizable();
  }

  /** Writes all keys. */
  write(): Promise<void> {
    return this.#soon(this.#writeAll());
  }

  async #writeAll(): Promise<void> {
    for (const key of this.#lab.workload.keys) await this.pool.with((clerk) => this.#write(clerk, key));
  }

  #write(clerk: Clerk, key: string): Promise<unknown> {
    return this.#lab.write(clerk, key, `w${++this.#writes}.`);
  }

  /** Waits for calls that nothing hinders. If they seem stuck, only one clerk goes on for now: retries cost many events. */
  async #soon(calls: Promise<unknown>): Promise<void> {
    const { world, history } = this.#cluster;
    const returned = calls.then(() => true);
    if (await within(world, STUCK_MS, returned)) return;
    this.#sleepers.wake(1);
    await world.sleep(0);
    const waiting = history.pending.flatMap(({ client }) => this.pool.nodes.filter(({ spec }) => spec.name === client));
    const [first, ...others] = waiting;
    const isWaiting = () => history.pending.some(({ client }) => client === first?.spec.name);
    const oneFirst = async () => {
      const resumes = others.map((node) => this.#cluster.pause(node));
      while (isWaiting()) await world.sleep(10 * POLL_MS);
      for (const resume of resumes) resume();
    };
    await this.#cluster.soon(Promise.all([returned, oneFirst()]));
  }

  get #raftGroups(): ServerGroup[] {
    const { ctrlers } = this.#lab;
    return [...this.#lab.groups(), ...(ctrlers === undefined ? [] : [ctrlers])];
  }

  #work(): void {
    if (this.#random.chance(this.#eagerness)) this.pool.burst(undefined);
  }

  /** After the faults all calls must return, perhaps without a minority of each group. */
  async #playRound(): Promise<void> {
    const cluster = this.#cluster;
    const random = this.#random;
    const endMs = cluster.world.nowMs + ROUND_MS;
    const lastEvent = cluster.world.event + ROUND_EVENTS;
    let isDone = false;
    const isOver = () => isDone || cluster.world.event >= lastEvent || cluster.world.nowMs >= endMs;
    this.#eagerness = random.pick([0, 0.1, 0.3, 0.7]);
    this.#isDisturbing = true;
    this.#migrations.begin({ takesSnapshots: cluster.maxRaftState >= 0 });
    const changes = background(
      this.#makeChanges(isOver).finally(() => {
        isDone = true;
      }),
    );
    if (random.chance(0.2)) await this.#nemesis.disturb({ events: ROUND_EVENTS, work: () => this.#work(), isOver });
    else while (!isOver()) await cluster.sleep(POLL_MS);
    isDone = true;
    this.#isDisturbing = false;
    this.#migrations.heal();
    await this.#nemesis.heal();
    this.pool.rest();
    const lacksMinorities = random.chance(0.2);
    for (const group of lacksMinorities ? this.#raftGroups : []) {
      group.crash(...random.shuffle(group.servers).slice(0, Math.floor((group.servers.length - 1) / 2)));
    }
    await this.#lab.expectChanged(changes);
    if (lacksMinorities) await this.#lab.expectChanged(this.#lab.change());
    await this.#soon(this.pool.calls.returned());
    if (random.chance(0.5)) await this.#duplicateMany();
    this.#sleepers.wake(0.2);
    await this.verify();
    this.#restartCrashed();
  }

  /** Makes changes in bursts, after pauses, or each when clients have used the shards at their new groups. */
  async #makeChanges(isOver: () => boolean): Promise<void> {
    const cluster = this.#cluster;
    const random = this.#random;
    let probe: Promise<void> | undefined;
    const use = async () => {
      // Groups that poll for configurations have not heard of the change yet.
      await cluster.sleep(this.#lab.ctrlers === undefined ? 0 : random.between(60, 160));
      if (isOver()) return;
      if (probe === undefined) {
        probe = this.#writeAll().then(() => {
          probe = undefined;
          if (isOver()) return;
          this.#migrations.onUse();
          this.#sleepers.wake(0.2);
          if (this.#sleepers.hasRoom && random.chance(0.7))
            this.#sleepers.add(random.pick(this.#lab.workload.keys), { isInDoubt: random.chance(0.5) });
          this.#work();
        });
        this.pool.calls.add(probe);
      }
      await within(cluster.world, MIGRATION_MS, probe);
      await cluster.sleep(random.between(0, 4 * POLL_MS));
    };
    const gaps = [use, ...this.#draws.some([use, async () => {}, () => cluster.sleep(random.between(0, 200))], 2)];
    for (let left = this.#draws.quantity('operations', [3, 7]); left > 0 && !isOver(); left--) {
      this.#migrations.onChange();
      this.#work();
      await this.#lab.change();
      await (left === 1 ? use : random.pick(gaps))();
    }
  }

  /** Old requests must change nothing. Clerks with stale configurations then show whether a former owner serves again. */
  async #duplicateMany(): Promise<void> {
    for (const group of this.#lab.groups()) await group.watch.until(() => group.shownLeader !== undefined, CAMPAIGN_MS);
    this.#isDisturbing = true;
    this.#migrations.duplicateMany();
    this.#isDisturbing = false;
    await this.#cluster.sleep(2 * POLL_MS);
  }

  /** Crashes the leader, and lets one follower stand alone: one that has installed a snapshot, if there is one. */
  async #failOver(group: ServerGroup): Promise<void> {
    const { shownLeader: leader, log } = group;
    if (leader === undefined) return;
    const [, ...others] = this.#random
      .shuffle(followersOf(group))
      .sort((a, b) => log.installedBy(b) - log.installedBy(a));
    group.crash(leader);
    group.mute(...others);
    await group.watch.until(() => group.shownLeader !== undefined, CAMPAIGN_MS);
    group.connectAll();
  }

  /** A group without traffic may keep entries that nobody commits, so only the owners of the keys are judged. */
  async #expectTrimmed(): Promise<void> {
    const { maxRaftState } = this.#cluster;
    const owners = { maxRaftState, servers: (await this.#lab.owners()).flatMap(({ servers }) => servers) };
    for (let entry = 0; entry < TRIMMING.entries && !isTrimmed(owners); entry++) {
      await this.write();
      await this.#cluster.sleep(TRIMMING.pauseMs);
    }
    expectSizes({ ...owners, world: this.#cluster.world });
  }

  #restartCrashed(): void {
    for (const group of this.#raftGroups) group.restart(...group.others(...group.running));
  }
}

function isContested({ servers, watch }: ServerGroup): boolean {
  return servers.filter((server) => watch.leads(server)).length > 1;
}

export interface SleepersOptions<Clerk extends Reader> {
  pool: ClientPool<Clerk>;
  random: RandomStream;
  write(clerk: Clerk, key: string): Promise<unknown>;
  /** Tells whether a node leads a group that holds shards. */
  serves(node: SimNode): boolean;
}

const SLEEPERS_MAX = 3;

/**
 * Clerks that sleep through changes, restarts and snapshots. Some go on with a stale configuration. Others sleep in the
 * middle of a write whose reply is lost, and retry it.
 */
class Sleepers<Clerk extends Reader> implements Observer {
  readonly #cluster: Cluster;
  readonly #options: SleepersOptions<Clerk>;
  readonly #clerks: Promise<void>[] = [];
  #alarms: (() => void)[] = [];
  /** The clerks that fall asleep when their request reaches a leader. */
  readonly #drowsy = new Set<SimNode>();

  constructor(cluster: Cluster, options: SleepersOptions<Clerk>) {
    this.#cluster = cluster;
    this.#options = options;
    cluster.world.observers.add(this);
  }

  get hasRoom(): boolean {
    return this.#alarms.length < SLEEPERS_MAX;
  }

  add(key: string, { isInDoubt }: { isInDoubt: boolean }): void {
    const { pool } = this.#options;
    const alarm = new Promise<void>((wake) => this.#alarms.push(wake));
    const done = pool.with((clerk) => this.#sleep(clerk, key, isInDoubt, alarm));
    this.#clerks.push(done);
    pool.calls.watch(done);
  }

  wake(share: number): void {
    const waking = this.#alarms.filter(() => this.#options.random.chance(share));
    this.#alarms = this.#alarms.filter((alarm) => !waking.includes(alarm));
    for (const alarm of waking) alarm();
  }

  /** Wakes all of them. Resolves when their operations have returned. */
  finish(): Promise<unknown> {
    this.wake(1);
    return Promise.all(this.#clerks);
  }

  onArrival({ from, to }: Rpc): void {
    if (!this.#drowsy.has(from) || !this.#options.serves(to)) return;
    this.#drowsy.delete(from);
    this.#cluster.intercept('drop', 'reply', from, to, { count: 1 });
    this.#cluster.pause(from);
  }

  async #sleep(clerk: Clerk, key: string, isInDoubt: boolean, alarm: Promise<void>): Promise<void> {
    const { node } = clerk;
    let isAwake = false;
    const woken = alarm.then(() => {
      isAwake = true;
      this.#drowsy.delete(node);
      if (node.deferred !== undefined) this.#cluster.resume(node);
    });
    await clerk.get(key);
    if (!isAwake && isInDoubt) {
      this.#drowsy.add(node);
      await this.#options.write(clerk, key);
    }
    await woken;
    await clerk.get(key);
  }
}
