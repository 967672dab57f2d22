import type { Rule } from '../../contract/contract.ts';
import { electionSafety, leaderElection } from '../../contract/raft.ts';
import type { LinkQuality } from '../../harness/faults/link-quality.ts';
import { NodeError } from '../../harness/nodes/node-error.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { CrashableEffect } from '../../harness/step-effects.ts';
import type { World } from '../../harness/world.ts';
import type { RaftState } from '../../sdk/raft.ts';
import { observingBeyondCourse } from '../lab-test/checks.ts';
import { isWhole } from '../lab-test/is-whole.ts';
import type { Observation } from '../lab-test/observations/observation.ts';
import { AppliedLog } from './applied-log.ts';
import { Cluster, idsOf } from './cluster.ts';
import { GroupWatch } from './group-watch.ts';

const POLL_MS = 20;
/** Elections and retries fit in, and servers that give up waiting only after seconds. */
const PATIENCE_MS = 30_000;

export interface Moment {
  event: number;
  atMs: number;
}

export interface ServerGroupOptions {
  /** The log where the harness is the service; absent: the service is the submission's own. */
  log?: AppliedLog;
  /** The cluster that this group is a part of. */
  whole?: Cluster;
}

/**
 * The servers of one Raft group, in every lab that has one: tests crash them, cut them off and find their leader here.
 *
 * Crashing concerns a server's process, disconnecting concerns its links: a server that restarts reaches the servers
 * that it reached before. Clients still reach a server that is disconnected from its group.
 */
export class ServerGroup extends Cluster {
  readonly servers: readonly SimNode[];
  readonly log: AppliedLog;
  readonly watch: GroupWatch;
  readonly #disconnected = new Set<SimNode>();
  /** The number of times that {@link electedLeader} asks the servers, and the pause before each time. */
  protected readonly asking = { times: 500, pauseMs: (time: number): number => (time === 0 ? 0 : POLL_MS) };

  /** Boots the servers. */
  constructor(world: World, servers: readonly SimNode[], { log, whole }: ServerGroupOptions = {}) {
    super(world, whole);
    this.servers = servers;
    // The course's tester cannot see what Raft applies to a service.
    this.log = log ?? observingBeyondCourse(world, 'further check', new AppliedLog(world));
    this.watch = new GroupWatch(world, servers, this.log);
    world.groups.add(this);
    for (const server of servers) world.boot(server);
  }

  get ids(): number[] {
    return idsOf(this.servers);
  }

  /** The servers other than the given ones, in order. */
  others(...excluded: SimNode[]): SimNode[] {
    return this.servers.filter((server) => !excluded.includes(server));
  }

  /** The servers that {@link disconnect} or {@link partition} has not left alone, crashed ones included. */
  get connected(): SimNode[] {
    return this.servers.filter((server) => this.isConnected(server));
  }

  isConnected(server: SimNode): boolean {
    return !this.#disconnected.has(server);
  }

  /** The servers that have not crashed, connected or not. */
  get running(): SimNode[] {
    return this.servers.filter(({ isAlive }) => isAlive);
  }

  /** The running server that leads in the latest term, as far as the servers have shown it, if any does. */
  get leader(): SimNode | undefined {
    return this.watch.leader;
  }

  /** The leader that has shown itself, without a question or a pause; else as {@link electedLeader}. */
  async currentLeader(): Promise<SimNode> {
    return this.leader ?? (await this.electedLeader());
  }

  /**
   * Asks the connected servers who leads until one says so, and returns the one with the highest term.
   *
   * @param patience how many times longer than usual that may take: clocks may be slow.
   * @throws PropertyViolated when nobody leads in time, or two lead in one term.
   */
  async electedLeader(patience = 1): Promise<SimNode> {
    const since = this.now;
    const { times, pauseMs } = this.asking;
    for (let time = 0; time < times * patience; time++) {
      await this.elapse(pauseMs(time));
      const leader = await this.askForLeader();
      if (leader !== undefined) return leader;
    }
    // The failing run shows each server's term.
    await this.askForTerms();
    return this.timeOut(leaderElection, this.noLeader(this.connected, since), () => this.electedLeader(patience));
  }

  get now(): Moment {
    return { event: this.world.event, atMs: this.world.nowMs };
  }

  /** The end of a wait for one of some servers to lead. @param others further servers whose roles matter. */
  noLeader(among: readonly SimNode[], since: Moment, others: readonly SimNode[] = []): Observation {
    const { watch, world } = this;
    return {
      kind: 'no-leader',
      among: watch.shownRoles(among),
      others: watch.shownRoles(others),
      since: since.event,
      withinMs: Math.round(world.nowMs - since.atMs),
      wasElected: among.some((server) => (watch.leaders.get(server) ?? -1) > since.event),
    };
  }

  /** The end of a wait for a server to adopt the higher term of another one. */
  termBehind(server: SimNode, ahead: SimNode, withinMs: number): Observation {
    const inTerm = (each: SimNode) => ({ node: each.spec.name, term: this.watch.termOf(each) });
    return { kind: 'term-behind', ...inTerm(server), ahead: inTerm(ahead), since: this.world.event, withinMs };
  }

  /** The connected server that says that it leads, in the highest term if several do. */
  async askForLeader(): Promise<SimNode | undefined> {
    const leaders = new Map<number, SimNode>();
    for (const server of this.connected) {
      const state = await this.state(server);
      if (!state?.isLeader) continue;
      const other = leaders.get(state.term);
      if (other !== undefined) {
        const [first, second] = [other.spec.name, server.spec.name];
        this.fail(electionSafety, { kind: 'two-leaders', term: state.term, first, second });
      }
      leaders.set(state.term, server);
    }
    return leaders.get(Math.max(...leaders.keys()));
  }

  /** The term and role that a server tells; undefined when it does not run. */
  async state(server: SimNode): Promise<RaftState | undefined> {
    const text = await this.world.call(server, 'getState', []);
    if (text === undefined) return undefined;
    const result = JSON.parse(text) as RaftState | null;
    if (typeof result?.isLeader !== 'boolean' || !isWhole(result.term)) {
      const what = result && result.term < 0 ? `the negative term ${result.term}` : `${text}, not { term, isLeader }`;
      throw new NodeError(server, `getState() returned ${what}`, '', { isAnswer: true });
    }
    return result;
  }

  /** Asks the connected servers in turn. Those that are down are left out. */
  protected async askForTerms(): Promise<{ node: string; term: number }[]> {
    const terms = [];
    for (const server of this.connected) {
      const state = await this.state(server);
      if (state !== undefined) terms.push({ node: server.spec.name, term: state.term });
    }
    return terms;
  }

  /**
   * Waits until something holds that has to come about.
   *
   * @param unmet tells what is seen instead at the end of the wait.
   * @throws PropertyViolated when it does not come about in time.
   */
  async until(
    property: Rule,
    holds: () => boolean | Promise<boolean>,
    unmet: (since: Moment, withinMs: number) => Observation,
    withinMs = PATIENCE_MS,
  ): Promise<void> {
    const since = this.now;
    while (!(await holds())) {
      if (this.world.nowMs >= since.atMs + withinMs)
        this.timeOut(property, unmet(since, withinMs), () => this.until(property, holds, unmet, withinMs));
      await this.elapse(POLL_MS);
    }
  }

  /** Waits until a server has saved a snapshot. */
  untilSnapshot(property: Rule, { disk, spec }: SimNode): Promise<void> {
    return this.until(
      property,
      () => disk.snapshot !== '',
      () => ({ kind: 'no-snapshot', nodes: [spec.name], stateBytes: disk.stateSizeBytes }),
    );
  }

  /** Ends servers at once. Nothing of them goes on, and their disks stay. */
  crash(...servers: readonly SimNode[]): void {
    for (const { id } of servers) this.faults.inject({ kind: 'crash', node: id });
  }

  crashAll(): void {
    this.crash(...this.servers);
  }

  /** Crashes a server right after an effect of one of its next steps, if there is one within `withinMs`. */
  crashAfter({ id }: SimNode, after: CrashableEffect, options: { skip?: number; withinMs: number }): void {
    const { skip = 0, withinMs } = options;
    this.faults.inject({ kind: 'crash-point', node: id, after, skip, withinMs });
  }

  /** Boots servers from their disks. Those that still run crash first. */
  restart(...servers: readonly SimNode[]): void {
    for (const { id } of servers) this.faults.inject({ kind: 'restart', node: id });
  }

  restartAll(): void {
    this.restart(...this.servers);
  }

  /** Cuts servers off from the whole group. */
  disconnect(...servers: readonly SimNode[]): void {
    for (const server of servers) {
      this.#disconnected.add(server);
      this.faults.inject({ kind: 'isolate', node: server.id, from: idsOf(this.others(server)) });
    }
  }

  /** Lets servers and all connected ones reach each other again. */
  connect(...servers: readonly SimNode[]): void {
    for (const server of servers) {
      this.#disconnected.delete(server);
      this.faults.inject({ kind: 'reconnect', node: server.id, to: idsOf(this.connected) });
    }
  }

  /** Lets the servers of each part reach each other, and nobody else. A server that is in no part is disconnected. */
  partition(...parts: readonly (readonly SimNode[])[]): void {
    this.#disconnected.clear();
    const alone = this.others(...parts.flat());
    for (const server of alone) this.#disconnected.add(server);
    this.faults.inject({ kind: 'partition', groups: [...parts, ...alone.map((server) => [server])].map(idsOf) });
  }

  /** Lets all servers reach each other again. */
  heal(): void {
    this.partition(this.servers);
  }

  /** Cuts the links between these servers. Their links to others stay as they are. */
  separate(...servers: readonly SimNode[]): void {
    this.faults.inject({ kind: 'partition', groups: servers.map(({ id }) => [id]) });
  }

  /** Lets the calls of these servers to their group fail until they are connected again. They still answer others. */
  mute(...servers: readonly SimNode[]): void {
    for (const server of servers) {
      this.faults.inject({ kind: 'mute', node: server.id, to: idsOf(this.others(server)) });
    }
  }

  /** From now on a client reaches these servers of the group and no others (Go: `ConnectClient`). */
  limit({ node }: { node: SimNode }, reachable: readonly SimNode[]): void {
    const cutOff = this.others(...reachable);
    if (cutOff.length > 0) this.faults.inject({ kind: 'mute', node: node.id, to: idsOf(cutOff) });
    if (reachable.length > 0) this.faults.inject({ kind: 'reconnect', node: node.id, to: idsOf(reachable) });
  }

  /** Changes how messages travel from some nodes to others, by default between all servers. */
  override changeLinks(change: LinkQuality['change'], from = this.servers, to = this.servers): void {
    super.changeLinks(change, from, to);
  }
}
