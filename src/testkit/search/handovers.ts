import type { RandomStream } from '../../base/random.ts';
import { USUAL_QUALITY } from '../../harness/network/link.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Cluster } from '../servers/cluster.ts';
import { someOf } from './draws.ts';
import { drawStyle, type Exclusion, type Split, type Style } from './handover-style.ts';
import { type Goal, type Outcome, playPhase } from './phase.ts';
import type { StaleRequests } from './stale-requests.ts';
import { isSend, type Trigger, type Triggers } from './triggers.ts';

export interface HandoverOptions {
  random: RandomStream;
  triggers: Triggers;
  /** Absent if no request may arrive twice. */
  stale: StaleRequests | undefined;
  /** False if messages keep their order, and none is lost. */
  reorders: boolean;
}

export interface HandoverRound {
  /** The servers in service. Those of one kind are taken to be replicas. */
  servers: readonly SimNode[];
  clients: readonly SimNode[];
  /** The servers that may crash and restart at any time. */
  mortal: readonly SimNode[];
  /** Lets those of these clients that are idle begin a call. */
  work(clients: readonly SimNode[]): void;
  /** The same with calls that read. */
  read(clients: readonly SimNode[]): void;
  /** The round lasts no longer. */
  limitMs: number;
  isOver(): boolean;
}

/** A round that is being played. */
interface Playing {
  round: HandoverRound;
  style: Style;
  endMs: number;
  leftOut?: { split: Split; exclusion: Exclusion; mendLinks: (() => void) | undefined } | undefined;
}

/** Most designs have replaced a server by then. */
const FAILOVER_MS = 2_500;
/** The time for a phase in which nothing can be decided. */
const STANDSTILL_MS = [30, 150, 600];
/** A design that has come to a halt so often without some server, and has never got on, is taken to need them all. */
const HALTS_MAX = 2;
/** The replies to a step's requests have been sent by then. */
const ROUND_TRIP_MS = 5;
const READERS_GOAL: Goal = { unit: 'returns', count: 3 };
const PHASES_MAX = 40;

/**
 * Hands a system over from one majority to the next, mostly in the middle of one of its rounds. The servers that were left out come
 * back with what they knew, and old messages arrive when their receiver has just begun something new.
 */
export class Handovers {
  readonly #cluster: Cluster;
  readonly #options: HandoverOptions;
  readonly #random: RandomStream;
  /** The number of stages from a handover to the first result. */
  #stages = 20;
  #leader: SimNode | undefined;
  #halts = 0;
  #getsOnWithoutSome = false;

  constructor(cluster: Cluster, options: HandoverOptions) {
    this.#cluster = cluster;
    this.#options = options;
    this.#random = options.random;
  }

  /** Plays a round. Only messages may still be held back afterwards. */
  async play(round: HandoverRound): Promise<void> {
    const [cluster, random] = [this.#cluster, this.#random];
    const { mortal } = round;
    const style = drawStyle(random, this.#options.reorders);
    const playing: Playing = { round, style, endMs: cluster.world.nowMs + round.limitMs };
    let mendQuality = this.#drawLinks(round, style.hasUnevenLinks);
    if (random.chance(0.5)) this.#handOver(playing);
    for (let phase = 0; phase < PHASES_MAX && cluster.world.nowMs < playing.endMs && !round.isOver(); phase++) {
      const mendNodes = playing.leftOut?.exclusion.nodes?.(cluster, playing.leftOut.split, mortal);
      const actor = (await this.#playPhase(playing)).trigger?.node;
      mendNodes?.();
      if (mortal.length > 0 && random.chance(style.restartShare))
        cluster.restart(actor && mortal.includes(actor) ? actor : random.pick(mortal));
      if (style.hasUnevenLinks && random.chance(0.3)) {
        mendQuality?.();
        mendQuality = this.#drawLinks(round, true);
      }
    }
    playing.leftOut?.mendLinks?.();
    mendQuality?.();
  }

  /** Lets the present majority work up to a drawn goal, and then hands over. */
  async #playPhase(playing: Playing): Promise<Outcome> {
    const [cluster, random] = [this.#cluster, this.#random];
    const { round, style, endMs } = playing;
    const { servers, clients } = round;
    const split = playing.leftOut?.split;
    const ignored = split ? [...split.out, ...split.outClients] : [];
    // A server that was left out can give a stale answer only once the others have got on.
    const readers = split && random.chance(style.readerShare) ? split.outClients : [];
    const writers = clients.filter((client) => !readers.includes(client));
    const work = (client?: SimNode): void =>
      round.work([...(client ? [client] : []), ...writers.filter(() => random.chance(style.busyShare))]);
    const isLate = random.chance(style.lateShare);
    if (random.chance(style.stuckShare)) this.#stickMethod(servers);
    const limitMs = this.#drawLimit(split);
    work(clients.find((client) => !ignored.includes(client)));
    const outcome = await playPhase({
      ...this.#options,
      ...style,
      world: cluster.world,
      goal: readers.length > 0 ? READERS_GOAL : this.#drawGoal(servers.length - (split?.out.length ?? 0)),
      limitMs: Math.min(limitMs, endMs - cluster.world.nowMs),
      ignored,
      work(returned) {
        if (returned) round.read(readers);
        work(returned);
      },
      onStage: (trigger) => this.#deliverOld(trigger, style),
      onEnd: (ended) =>
        isLate && ended.trigger ? this.#holdBack(ended.trigger, servers) : this.#handOver(playing, ended),
    });
    if (isLate && outcome.trigger) {
      await cluster.sleep(ROUND_TRIP_MS);
      this.#handOver(playing, outcome);
    }
    this.#leader = outcome.busiest ?? this.#leader;
    if (split && limitMs === FAILOVER_MS) this.#learn(outcome);
    return outcome;
  }

  /** Reconnects the servers that were left out, and mostly leaves out others. */
  #handOver(playing: Playing, outcome?: Outcome): void {
    const random = this.#random;
    const { round, style, leftOut } = playing;
    const isStuck = outcome !== undefined && outcome.trigger === undefined && outcome.returns === 0;
    leftOut?.mendLinks?.();
    playing.leftOut = undefined;
    if (random.chance(isStuck ? 0.6 : style.wholeShare)) return;
    const split = this.#drawSplit(round, leftOut?.split, this.#targetOf(outcome, style.leaderShare));
    if (split === undefined) return;
    const exclusion = random.pick(style.exclusions);
    playing.leftOut = { split, exclusion, mendLinks: exclusion.links?.(this.#cluster, split) };
  }

  #drawGoal(servers: number): Goal {
    const random = this.#random;
    const { hasSeenChanges } = this.#options.triggers;
    const unit = random.pick(['returns', 'stages', hasSeenChanges ? 'changes' : 'stages'] as const);
    return { unit, count: random.int(1, { returns: 3, stages: this.#stages, changes: 3 * servers }[unit]) };
  }

  #drawLimit(split: Split | undefined): number {
    const needsAll = this.#halts >= HALTS_MAX && !this.#getsOnWithoutSome;
    const isVain = split !== undefined && (!split.hasMajority || needsAll);
    return this.#random.chance(isVain ? 0.85 : 0.1) ? this.#random.pick(STANDSTILL_MS) : FAILOVER_MS;
  }

  #learn({ trigger, stages, returns }: Outcome): void {
    if (returns === 0 && trigger === undefined) this.#halts++;
    if (returns === 0) return;
    this.#getsOnWithoutSome = true;
    this.#stages = Math.max(this.#stages, stages);
  }

  /** The leader, or else mostly the node that has just acted. */
  #targetOf(outcome: Outcome | undefined, leaderShare: number): SimNode | undefined {
    if (this.#random.chance(leaderShare)) return outcome?.busiest ?? this.#leader;
    return this.#random.chance(0.6) ? outcome?.trigger?.node : undefined;
  }

  /** Leaves out the target, and mostly as many others as a majority can spare. */
  #drawSplit({ servers, clients }: HandoverRound, last: Split | undefined, target?: SimNode): Split | undefined {
    const random = this.#random;
    if (servers.length === 0) return undefined;
    const peersOf = (node: SimNode) => servers.filter((other) => other !== node && other.kind === node.kind);
    const replicas = servers.filter((node) => peersOf(node).length > 0);
    let first = target && servers.includes(target) ? target : random.pick(servers);
    // Little happens without a server that has no replica.
    if (!replicas.includes(first) && replicas.length > 0 && random.chance(0.8)) first = random.pick(replicas);
    const peers = random.shuffle(peersOf(first));
    const wasOut = (node: SimNode) => Number(last?.out.includes(node) ?? false);
    if (random.chance(0.6)) peers.sort((a, b) => wasOut(a) - wasOut(b));
    const spare = Math.floor(peers.length / 2);
    const size = Math.max(1, Math.min(peers.length, random.pick([1, ...Array<number>(6).fill(spare), spare + 1])));
    const out = [first, ...peers.slice(0, size - 1)];
    const sides = Map.groupBy(random.shuffle(clients), (_, at) =>
      random.pick(at === 0 ? ['rest', 'rest', 'both'] : ['out', 'out', 'rest', 'both']),
    );
    return {
      out,
      rest: servers.filter((server) => !out.includes(server)),
      outClients: sides.get('out') ?? [],
      restClients: sides.get('rest') ?? [],
      hasMajority: size <= Math.max(spare, Math.min(1, peers.length)),
    };
  }

  /** Gives some links another latency than the others, and lets links duplicate requests. @returns what ends that. */
  #drawLinks({ servers, clients }: HandoverRound, isUneven: boolean): (() => void) | undefined {
    const [cluster, random] = [this.#cluster, this.#random];
    const nodes = [...servers, ...clients];
    const duplicates = this.#options.stale !== undefined && random.chance(0.25);
    if (duplicates)
      cluster.changeLinks(
        { duplicateProbability: 0.3, duplicateDelayMs: [0, random.pick([5, 50, 500])] },
        nodes,
        nodes,
      );
    for (let left = isUneven && servers.length > 0 ? random.int(1, 3) : 0; left > 0; left--) {
      const mostMs = random.pick([8, 8, 30, 30, 100, 250]);
      const latencyMs = [random.chance(0.5) ? 1 : mostMs / 2, mostMs] as const;
      cluster.changeLinks({ latencyMs }, someOf(random, servers), someOf(random, servers));
    }
    return duplicates || isUneven ? () => cluster.changeLinks(USUAL_QUALITY, nodes, nodes) : undefined;
  }

  /** Loses or holds back the servers' next messages of one method, which is mostly a rare one, such as a transfer of state. */
  #stickMethod(servers: readonly SimNode[]): void {
    const random = this.#random;
    const { triggers } = this.#options;
    const [method] = random
      .shuffle(triggers.methods)
      .slice(0, 2)
      .sort((a, b) => triggers.countOf(a) - triggers.countOf(b));
    if (method === undefined) return;
    const [action, direction] = [
      random.pick(['drop', 'delay'] as const),
      random.chance(0.7) ? 'request' : 'reply',
    ] as const;
    this.#cluster.intercept(action, direction, servers, servers, { method, count: random.pick([1, 2, 4, 8]) });
  }

  /** Holds back a node's next requests, or the answers to them, which some designs send as requests. */
  #holdBack({ node }: Trigger, servers: readonly SimNode[]): void {
    const [cluster, random] = [this.#cluster, this.#random];
    const peers = servers.filter((server) => server !== node);
    if (peers.length === 0) return;
    const choice = { count: random.int(1, peers.length) };
    const direction = random.chance(0.4) ? 'request' : 'reply';
    cluster.intercept('delay', direction, node, peers, choice);
    if (direction === 'reply' && random.chance(0.5)) cluster.intercept('delay', 'request', peers, node, choice);
  }

  #deliverOld(trigger: Trigger, { oldShare, answerShare }: Style): void {
    const [cluster, random] = [this.#cluster, this.#random];
    const { stale } = this.#options;
    const { node, rpc } = trigger;
    const asks = rpc !== undefined && isSend(trigger);
    const isOwed = cluster.world.network.interceptor.receivers.includes(node.id);
    if (isOwed && random.chance(asks ? 0.15 : 0.02)) cluster.release(node);
    if (asks && random.chance(answerShare)) stale?.deliverAnswers(rpc, random);
    if (random.chance(oldShare)) stale?.deliverFew(node, random);
  }
}
