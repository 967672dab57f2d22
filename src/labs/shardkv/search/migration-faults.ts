import type { RandomStream } from '../../../base/random.ts';
import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import { Draws } from '../../../testkit/search/draws.ts';
import type { SearchFault } from '../../../testkit/search/search-faults.ts';
import { deliverAgain, type SentRequest } from '../../../testkit/search/stale-requests.ts';
import type { Triggers } from '../../../testkit/search/triggers.ts';
import type { Cluster } from '../../../testkit/servers/cluster.ts';
import type { ServerGroup } from '../../../testkit/servers/server-group.ts';
import { followersOf, GROUP_FAULTS, RESTARTS } from './group-faults.ts';

/** The nodes that take part in the migrations of a lab. */
export interface Parties {
  /** The groups that hold shards, or may get some. */
  groups(): readonly ServerGroup[];
  /** The nodes that send the RPCs of a migration, one list for each party. */
  movers(): readonly (readonly SimNode[])[];
  /** Tells whether an RPC asks for a configuration again and again. Only a new answer to it is a step. */
  isPoll?(rpc: Rpc): boolean;
  /** The lab's own faults. Each run that has faults draws from them. */
  ownFaults?: Readonly<Record<string, SearchFault>>;
}

/** Some faults outlast several changes. */
const LASTING_MS = [30, 150, 150, 500, 500, 1_200];
/** A long outage of a group outlasts the timeouts after which programs give up. */
const OUTAGE_MS = [2_000, 8_000] as const;
/** A delayed message may outlast several changes, if its sender gives up and retries. */
const DELAY_MS = 2_000;
const COPIES_MAX = 4;
const REQUESTS_MAX = 300;
const NO_FAULTS = { fault: 0, copies: 0, delay: 0 };
/** The chances of a fault at a step. A group's answer is a promise, which a fault is most likely to break. */
const PROMISE_SHARE = 0.55;
const OTHER_SHARE = 0.1;
/** A Raft group commits an entry within this time. */
const COMMIT_MS = 8;

/**
 * Aims faults at the steps of migrations. A step is a request or a reply that a change has not had before, whatever its
 * name. Among all that happens in several Raft groups, the nemesis would seldom hit one.
 */
export class MigrationFaults implements Observer {
  readonly #cluster: Cluster;
  readonly #parties: Parties;
  readonly #triggers: Triggers;
  readonly #onStep: () => void;
  readonly #draws: Draws;
  readonly #random: RandomStream;
  #searchFaults: readonly SearchFault[] = [];
  #hasOutage = false;
  #hasLaggards = false;
  #shares = NO_FAULTS;
  /** The different requests that groups have been sent so far. */
  readonly #requests = new Map<string, SentRequest>();
  /** The ends of the faults that last. */
  readonly #active = new Set<() => void>();
  readonly #answersToPolls = new Set<string>();
  readonly #steps = new Set<string>();
  #faultsLeft = 0;

  constructor(cluster: Cluster, parties: Parties, { triggers, onStep }: { triggers: Triggers; onStep(): void }) {
    this.#cluster = cluster;
    this.#parties = parties;
    this.#triggers = triggers;
    this.#onStep = onStep;
    this.#draws = new Draws(cluster.world, 'migrations');
    this.#random = this.#draws.random;
    cluster.world.observers.add(this);
  }

  /** Draws the kinds of faults of a round. */
  begin({ takesSnapshots }: { takesSnapshots: boolean }): void {
    const random = this.#random;
    const { ownFaults = {} } = this.#parties;
    const others = [...Object.values(GROUP_FAULTS), this.#loseMessages, this.#loseMessages];
    // The restart of a whole group shows best whether a promise was durable.
    const general = [...(random.chance(0.75) ? Object.values(RESTARTS) : []), ...this.#draws.some(others, 2)];
    this.#searchFaults = [...general, ...this.#draws.some(Object.values(ownFaults), 3)];
    this.#hasOutage = random.chance(0.1);
    this.#shares = {
      fault: random.pick([0.1, 0.6, 1, 1, 1]),
      copies: random.pick([0, 0.3, 0.8]),
      delay: random.pick([0, 0, 0, 0.4]),
    };
    this.#hasLaggards = random.chance(takesSnapshots ? 0.65 : 0.2);
  }

  /** A change begins. */
  onChange(): void {
    const random = this.#random;
    this.#steps.clear();
    this.#faultsLeft = random.pick([1, 1, 2]);
    if (random.chance(this.#shares.delay)) this.#delayMessages();
    if (this.#hasLaggards) this.#toggleLaggards();
  }

  /** Clients have used the shards at their new groups. */
  onUse(): void {
    if (this.#shares.copies > 0) this.#duplicate(undefined);
  }

  /** Delivers the earlier requests of one method again, without those of other methods that would undo their harm. */
  duplicateMany(): void {
    const useful = this.#usefulRequests;
    if (useful.length === 0) return;
    const { method } = this.#random.pick(useful).rpc;
    const alike = useful.filter(({ rpc }) => rpc.method === method);
    for (const request of this.#random.shuffle(alike).slice(0, 3 * COPIES_MAX)) deliverAgain(this.#cluster, request);
  }

  /** Ends all faults. The nemesis delivers the delayed messages. */
  heal(): void {
    this.#shares = NO_FAULTS;
    this.#hasLaggards = false;
    for (const end of this.#active) end();
  }

  onSend(rpc: Rpc): void {
    this.#see(rpc, 'sent', rpc.args);
  }

  onReply(rpc: Rpc, value: string): void {
    this.#see(rpc, 'answered', value);
  }

  #see(rpc: Rpc, stage: 'sent' | 'answered', content: string): void {
    if (this.#shares.fault === 0 || rpc.isDuplicate) return;
    const { from, to, method } = rpc;
    const movers = this.#parties.movers();
    const party = movers.findIndex((nodes) => nodes.includes(from));
    if (party < 0 || movers[party]?.includes(to)) return;
    const group = this.#groupOf(to);
    if (stage === 'sent' && group && this.#requests.size < REQUESTS_MAX) {
      this.#requests.set(`${to.id} ${method} ${content}`, { rpc, sentAtMs: this.#cluster.world.nowMs });
    }
    if (group?.watch.leads(to) === false) return;
    const name = `${party} ${stage} ${method} ${content}`;
    if (this.#parties.isPoll?.(rpc)) {
      if (stage !== 'answered' || this.#answersToPolls.has(name)) return;
      this.#answersToPolls.add(name);
    }
    if (this.#steps.has(name)) return;
    this.#steps.add(name);
    this.#soon(this.#onStep);
    if (this.#random.chance(this.#shares.copies)) {
      this.#soon(() => this.#shares.copies > 0 && this.#duplicate(rpc));
    }
    const weight = stage === 'answered' && group ? PROMISE_SHARE : OTHER_SHARE;
    if (this.#faultsLeft === 0 || !this.#random.chance(weight * this.#shares.fault)) return;
    this.#faultsLeft--;
    this.#soon(() => this.#shares.fault > 0 && this.#inject(rpc));
  }

  /** Acts right after the current event, or while its consequences are being committed. */
  #soon(act: () => void): void {
    const random = this.#random;
    this.#cluster.world.scheduler.scheduleTask(random.chance(0.7) ? 0 : random.between(0, COMMIT_MS), act);
  }

  #inject(rpc: Rpc): void {
    const cluster = this.#cluster;
    const random = this.#random;
    const involved = [rpc.from, rpc.to, rpc.to, rpc.to].filter((node) => this.#groupOf(node) !== undefined);
    const any = random.pick(this.#parties.groups());
    const node =
      involved.length > 0 && random.chance(0.92) ? random.pick(involved) : (any.shownLeader ?? any.servers[0]!);
    const group = this.#groupOf(node) ?? any;
    const outsiders = cluster.world.nodes.filter((each) => !group.servers.includes(each));
    const trigger = { kind: 'migration', node, rpc };
    const aim = {
      cluster,
      random,
      triggers: this.#triggers,
      trigger,
      node,
      group,
      peers: group.others(node),
      outsiders,
    };
    const { running } = group;
    const outageMs = this.#hasOutage ? random.between(...OUTAGE_MS) : undefined;
    this.#hasOutage = false;
    const end = outageMs === undefined ? random.pick(this.#searchFaults)(aim) : void group.crashAll();
    this.#endLater(() => {
      end?.();
      if (this.#parties.groups().includes(group)) group.restart(...running.filter(({ isAlive }) => !isAlive));
    }, outageMs);
  }

  readonly #loseMessages: SearchFault = ({ cluster, random, trigger }) => {
    if (trigger?.rpc === undefined) return undefined;
    const direction = random.pick(['reply', 'reply', 'request'] as const);
    cluster.intercept('drop', direction, trigger.rpc.from, trigger.rpc.to, { count: random.int(1, 3) });
    return undefined;
  };

  /** Delays the next RPCs of one party. A shard may travel with a request or with a reply. */
  #delayMessages(): void {
    const random = this.#random;
    const movers = this.#parties.movers();
    if (movers.length === 0) return;
    const party = random.pick(movers);
    const others = this.#servers.filter((server) => !party.includes(server));
    const direction = random.pick(['request', 'reply'] as const);
    this.#cluster.intercept('delay', direction, party, others, { probability: 0.5, count: random.int(1, 3) });
    this.#endLater(() => this.#release(), random.between(0, DELAY_MS));
  }

  /** Delivers earlier requests again. A server is most ready for a stale request when it awaits one of that kind. */
  #duplicate(like: Rpc | undefined): void {
    const random = this.#random;
    const isAlike = (rpc: Rpc) => rpc.method === like?.method && rpc.to === like.to;
    const useful = this.#usefulRequests.filter(({ rpc }) => rpc !== like);
    const alike = random.chance(0.6) ? useful.filter(({ rpc }) => isAlike(rpc)) : [];
    for (const request of this.#draws.some(alike.length > 0 ? alike : useful, COPIES_MAX))
      deliverAgain(this.#cluster, request);
  }

  /** A server that does not lead would only refuse a copy. */
  get #usefulRequests(): SentRequest[] {
    return [...this.#requests.values()].filter(({ rpc }) => this.#groupOf(rpc.to)?.watch.leads(rpc.to));
  }

  /** Lets a follower of each group miss a change, or come back after it has missed some. */
  #toggleLaggards(): void {
    for (const group of this.#parties.groups().filter(() => this.#random.chance(0.7))) {
      const down = group.others(...group.running);
      if (down.length === 0) group.crash(this.#random.pick(followersOf(group)));
      else if (down.length === 1) group.restart(...down);
    }
  }

  #release(): void {
    const { faults, world } = this.#cluster;
    const to = [...new Set(world.network.interceptor.receivers)];
    if (to.length > 0) faults.inject({ kind: 'release', to });
  }

  #endLater(end: () => void, ms = this.#random.pick(LASTING_MS) * this.#random.between(0.5, 1)): void {
    const endOnce = () => {
      if (this.#active.delete(endOnce)) end();
    };
    this.#active.add(endOnce);
    this.#cluster.world.scheduler.scheduleTask(ms, endOnce);
  }

  get #servers(): SimNode[] {
    return this.#parties.groups().flatMap(({ servers }) => servers);
  }

  #groupOf(node: SimNode): ServerGroup | undefined {
    return this.#parties.groups().find(({ servers }) => servers.includes(node));
  }
}
