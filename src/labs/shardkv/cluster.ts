import { known } from '../../base/assert.ts';
import type { Rule } from '../../base/contract.ts';
import { KvHistory } from '../../checker/kv-history.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { ShardKVClerkOptions } from '../../sdk/programs/clerk.ts';
import type { ShardKVOptions } from '../../sdk/programs/kvserver.ts';
import type { Config } from '../../sdk/shardctrler.ts';
import { durableWrites, exactlyOnce, freshReads } from '../../testkit/contract/services.ts';
import { expectLinearizable } from '../../testkit/key-value/expect-linearizable.ts';
import { expectSoon } from '../../testkit/key-value/expect-soon.ts';
import { KvClerk } from '../../testkit/key-value/kv-clerk.ts';
import { observingBeyondCourse } from '../../testkit/lab-test/checks.ts';
import { withCauses } from '../../testkit/lab-test/failure.ts';
import type { PreparedTest } from '../../testkit/lab-test/lab-test.ts';
import { asJson, namedCall } from '../../testkit/lab-test/observations/calls.ts';
import type { Observation } from '../../testkit/lab-test/observations/observation.ts';
import { AnswerLog } from '../../testkit/servers/answer-log.ts';
import { Cluster } from '../../testkit/servers/cluster.ts';
import { CommitCheck } from '../../testkit/servers/commit-check.ts';
import { lagOfGroups } from '../../testkit/servers/lag.ts';
import { ServerGroup } from '../../testkit/servers/server-group.ts';
import { CtrlerCluster } from '../shardctrler/cluster.ts';
import type { CtrlerClerk } from '../shardctrler/ctrler-clerk.ts';
import { shardProgress } from './contract.ts';
import { ShardOwners } from './shard-owners.ts';

/** The gids of Go's groups 0, 1 and 2. */
export const GIDS = [100, 101, 102] as const;
export type Gid = (typeof GIDS)[number];

const CTRLERS = 3;
const SERVERS_PER_GROUP = 3;
/**
 * Shards reach their new groups in this time. Groups look for a new configuration every 100 ms, and commits and
 * handovers take much less, lost messages included.
 */
const MIGRATION_MS = 5_000;
/** One way between groups. There and back takes less than the 100 ms that any call may take. */
const HANDOVER_LATENCY_MS = [30, 45] as const;
/** Shards are on their way this long after a change. */
const PASSAGE_MS = 400;

/** The usual causes where groups disagree, and not replicas. */
const CAUSES = new Map<Rule, string>([
  [exactlyOnce, 'the duplicate table does not migrate with the shard, or overwrites newer entries at the new owner'],
  [
    durableWrites,
    'a group checks that it owns a shard when a request arrives, but not when its entry is applied; it skips a configuration; a late copy of a shard overwrites newer writes',
  ],
  [
    freshReads,
    'a group serves a shard before its data has arrived, or after it has applied the configuration that gives the shard away',
  ],
]);

export interface ShardKvClusterOptions {
  maxRaftState: number;
  isReliable: boolean;
  /** Number of operations that clients complete before a test is worth its verdict. */
  leastOperations?: number;
  /** Is there one clerk from before the first group to the end, as in the course's tests? */
  hasMainClerk?: boolean;
  /** The number of groups, and of servers in each; absent: three. */
  groups?: number;
  servers?: number;
}

/** A get that has returned. */
interface Read {
  clerk: KvClerk;
  key: string;
  value: string;
}

/** Gets a key, and tells who has read what. */
export async function read(clerk: KvClerk, key: string): Promise<Read> {
  return { clerk, key, value: await clerk.get(key) };
}

/** The controller, three groups of key/value servers, and their clerks (Go: `shardkv/config.go`). */
export class ShardKvCluster extends Cluster {
  readonly ctrlers: CtrlerCluster;
  readonly admin: CtrlerClerk;
  readonly groups: ReadonlyMap<Gid, ServerGroup>;
  /** Server → its group. */
  readonly gidOf = new Map<SimNode, Gid>();
  readonly history = new KvHistory();
  /** The groups that have ever joined. */
  readonly joined = new Set<Gid>();
  readonly maxRaftState: number;
  readonly leastOperations: number;
  readonly #firstClerk: KvClerk | undefined;
  readonly #commits: CommitCheck;
  readonly #answers: AnswerLog;
  readonly #owners: ShardOwners;
  readonly #directory: Record<string, number> = {};
  #clerks = 0;

  constructor(world: World, options: ShardKvClusterOptions) {
    super(world);
    const { maxRaftState, isReliable, leastOperations = 0, servers: size = SERVERS_PER_GROUP } = options;
    const gids = GIDS.slice(0, options.groups);
    this.maxRaftState = maxRaftState;
    this.leastOperations = leastOperations;
    world.network.isReliable = isReliable;
    this.ctrlers = new CtrlerCluster(world, CTRLERS, this);
    const firstId = world.nodes.length;
    for (const [g, gid] of gids.entries()) {
      for (let me = 0; me < size; me++) {
        this.#directory[serverName(gid, me)] = firstId + g * size + me;
      }
    }
    this.groups = new Map(gids.map((gid) => [gid, this.#addGroup(gid, size)]));
    const logs = [...this.groups.values()].map(({ log }) => log);
    this.#commits = observingBeyondCourse(world, 'further check', new CommitCheck(world, logs));
    this.#answers = new AnswerLog(world, logs);
    this.#owners = observingBeyondCourse(world, 'further check', new ShardOwners(world, this.history, this.gidOf));
    for (const observer of [this.#commits, this.#answers, this.#owners]) world.observers.add(observer);
    this.admin = this.ctrlers.clerk('admin');
    this.#firstClerk = options.hasMainClerk ? this.clerk() : undefined;
  }

  group(gid: Gid): ServerGroup {
    return known(this.groups.get(gid), `group ${gid}`);
  }

  groupOf(node: SimNode): ServerGroup | undefined {
    return [...this.groups.values()].find(({ servers }) => servers.includes(node));
  }

  get observed(): Pick<PreparedTest, 'judge' | 'lag' | 'stats'> {
    return {
      judge: () => this.expectLinearizable(),
      lag: () => lagOfGroups([this.ctrlers, ...this.groups.values()]),
      stats: () => this.statsWith(this.servers.length, this.history.completed),
    };
  }

  /** The servers of all groups. */
  get servers(): SimNode[] {
    return [...this.groups.values()].flatMap(({ servers }) => servers);
  }

  clerk(): KvClerk {
    const node = this.world.addNode({
      name: `clerk ${this.#clerks++}`,
      program: 'shardkvClerk',
      isClient: true,
      options: {
        ctrlers: this.random.shuffle(this.ctrlers.ids),
        directory: this.#directory,
      } satisfies ShardKVClerkOptions,
    });
    this.world.boot(node);
    return new KvClerk(this.world, node, {
      history: this.history,
      commits: this.#commits,
      answers: this.#answers,
    });
  }

  /** The clerk of the test itself: a new one, unless the cluster `hasMainClerk`. */
  mainClerk(): KvClerk {
    return this.#firstClerk ?? this.clerk();
  }

  /** Lets groups join, all in one configuration (Go: `joinm`). */
  join(...gids: readonly Gid[]): Promise<void> {
    this.#owners.onChange();
    for (const gid of gids) this.joined.add(gid);
    return this.admin.join(
      Object.fromEntries(gids.map((gid) => [gid, this.group(gid).servers.map(({ spec }) => spec.name)])),
    );
  }

  leave(...gids: readonly Gid[]): Promise<void> {
    this.#owners.onChange();
    return this.admin.leave(gids);
  }

  move(shard: number, gid: Gid): Promise<void> {
    this.#owners.onChange();
    return this.admin.move(shard, gid);
  }

  config(): Promise<Config> {
    return this.admin.query(-1);
  }

  /** The shards that the latest configuration assigns to a group. */
  async shardsOf(gid: Gid): Promise<ReadonlySet<number>> {
    const { shards } = await this.config();
    return new Set(shards.flatMap((owner, shard) => (owner === gid ? [shard] : [])));
  }

  /** Gives shards time to reach their new groups, where nothing else shows that they have. */
  migrate(): Promise<void> {
    return this.sleep(MIGRATION_MS);
  }

  /**
   * Makes the way between groups longer, so that shards are on their way for a while. The way within a group stays
   * short.
   */
  slowHandovers(): void {
    for (const from of this.groups.values()) {
      for (const to of this.groups.values()) {
        if (from === to) continue;
        this.changeLinks({ latencyMs: HANDOVER_LATENCY_MS }, from.servers, to.servers);
      }
    }
  }

  /**
   * Acts at the next message from one group to another that `isIt` picks, before its receiver has seen it, or some time from now
   * when there is none. A shard travels with a request or with a reply, whether a submission pushes shards or pulls them.
   *
   * @param act may cut links, and stop servers of the sending group, but not of the other.
   */
  async disturbPassage<T>(isIt: (from: ServerGroup, to: ServerGroup) => boolean, act: () => T): Promise<T> {
    let acted: { result: T } | undefined;
    const actOnce = () => (acted ??= { result: act() }).result;
    const onPassage = (sender: SimNode, receiver: SimNode) => {
      const [from, to] = [this.groupOf(sender), this.groupOf(receiver)];
      if (from && to && from !== to && isIt(from, to)) actOnce();
    };
    this.world.observers.add({
      onArrival: ({ from, to }) => acted ?? onPassage(from, to),
      onReply: ({ from, to }) => acted ?? onPassage(to, from),
    });
    await this.sleep(PASSAGE_MS);
    return actOnce();
  }

  /**
   * Tells later whether a group has applied that many entries since this call. @returns always true where its Raft is
   * not seen.
   */
  progressOf({ log }: ServerGroup, entries: number): () => boolean {
    const { lastIndex } = log;
    return () => !log.isObserving || log.lastIndex >= lastIndex + entries;
  }

  /** @throws PropertyViolated when the history so far is not linearizable. */
  expectLinearizable(): void {
    const logs = [...this.groups.values()].map(({ log }) => log);
    withCauses(CAUSES, () => expectLinearizable(this.history.operations(), logs));
  }

  /** Reads every key that was written once more. The get must show what all the writes before have made. */
  async readAll(): Promise<void> {
    const clerk = this.mainClerk();
    const keys = new Set(this.history.operations().map(({ input }) => input.key));
    for (const key of keys) await this.soon(clerk.get(key));
  }

  /** The observation that a clerk's get has returned a value while some servers were down. */
  answeredWithout(down: readonly SimNode[], { clerk, key, value }: Read): Observation {
    const call = namedCall(clerk.node, 'get', [key]);
    return { kind: 'returned-while-down', ...call, result: asJson(value), down: down.map(({ spec }) => spec.name) };
  }

  /** The size of the disks of all groups. */
  get storedBytes(): number {
    return this.servers.reduce((sum, { disk }) => sum + disk.stateSizeBytes + disk.snapshotSizeBytes, 0);
  }

  /** Waits for something that clients do and nothing hinders. @throws PropertyViolated when it takes too long. */
  soon<T>(promise: Promise<T>, property = shardProgress): Promise<T> {
    const { world, history } = this;
    return expectSoon(promise, { world, history, answers: this.#answers, property });
  }

  #addGroup(gid: Gid, size: number): ServerGroup {
    const names = Array.from({ length: size }, (_, me) => serverName(gid, me));
    const options = {
      servers: names.map((name) => known(this.#directory[name], `server ${name}`)),
      gid,
      maxRaftState: this.maxRaftState,
      ctrlers: this.ctrlers.ids,
      directory: this.#directory,
    };
    const nodes = names.map((name, me) =>
      this.world.addNode({ name, program: 'shardkv', options: { ...options, me } satisfies ShardKVOptions }),
    );
    for (const node of nodes) this.gidOf.set(node, gid);
    return new ServerGroup(this.world, nodes, { whole: this });
  }
}

function serverName(gid: Gid, me: number): string {
  return `server-${gid}-${me}`;
}
