import type { Rule } from '../../base/contract.ts';
import { isPoor, type Link, USUAL_QUALITY } from '../../harness/network/link.ts';
import { NodeError, type SimNode } from '../../harness/nodes/sim-node.ts';
import { isPaused, majorityOf } from '../../harness/obstacles/majority.ts';
import type { World } from '../../harness/world.ts';
import type { RaftState } from '../../sdk/raft.ts';
import { observingBeyondCourse } from '../lab-test/checks.ts';
import { isWhole } from '../lab-test/is-whole.ts';
import type { Observation } from '../lab-test/observations/observation.ts';
import { watchRun } from '../lab-test/watchers.ts';
import { electionSafety, leaderElection } from '../raft/contract.ts';
import { PaxosWatch } from '../raft/paxos-watch.ts';
import { AppliedLog } from './applied-log.ts';
import { ANSWER_MS } from './await-answer.ts';
import { Cluster, idsOf } from './cluster.ts';
import { GroupWatch } from './group-watch.ts';

export const POLL_MS = 20;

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

/** The servers of one Raft group, in every lab that has one. Clients still reach a server that is cut off from its group. */
export class ServerGroup extends Cluster {
  readonly servers: readonly SimNode[];
  readonly log: AppliedLog;
  readonly watch: GroupWatch;
  /** Tells whether a scenario's filter catches messages. */
  isFiltered = (): boolean => false;
  /** The number of times that {@link checkOneLeader} asks the servers, and the pause before each time. */
  protected readonly asking = { times: 500, pauseMs: (time: number): number => (time === 0 ? 0 : POLL_MS) };

  /** Boots the servers. */
  constructor(world: World, servers: readonly SimNode[], { log, whole }: ServerGroupOptions = {}) {
    super(world, whole);
    this.servers = servers;
    // The course's tester cannot see what Raft applies to a service.
    this.log = log ?? observingBeyondCourse(world, 'further check', new AppliedLog(world));
    this.watch = new GroupWatch(world, servers, this.log);
    watchRun(world, PaxosWatch);
    world.groups.add(this);
    for (const server of servers) world.boot(server);
  }

  get ids(): number[] {
    return idsOf(this.servers);
  }

  override get nodes(): readonly SimNode[] {
    return this.servers;
  }

  /** The servers that have not crashed, connected or not. */
  get running(): SimNode[] {
    return this.servers.filter(({ isAlive }) => isAlive);
  }

  /** The running server that leads in the latest term, as far as the servers have shown it, if any does. */
  get shownLeader(): SimNode | undefined {
    return this.watch.leader;
  }

  /** The leader that has shown itself, without a question or a pause; else as {@link checkOneLeader}. */
  async currentLeader(): Promise<SimNode> {
    return this.shownLeader ?? (await this.checkOneLeader());
  }

  /**
   * Asks the connected servers who leads until one says so, and returns the one with the highest term.
   *
   * @param patience how many times longer than usual that may take: clocks may be slow.
   * @throws PropertyViolated when nobody leads in time, or two lead in one term.
   */
  async checkOneLeader(patience = 1): Promise<SimNode> {
    const since = this.now;
    const { times, pauseMs } = this.asking;
    for (let time = 0; time < times * patience; time++) {
      await this.sleep(pauseMs(time));
      const leader = await this.askForLeader();
      if (leader !== undefined) return leader;
    }
    // The failing run shows each server's term.
    await this.askForTerms();
    return this.timeOut(leaderElection, this.noLeader(this.connected, since), () => this.checkOneLeader(patience));
  }

  /** Like {@link checkOneLeader}, but under any faults: it does not poll as the course does, and ignores a leader without a majority. */
  async leader(): Promise<SimNode> {
    const since = this.now;
    while (this.world.nowMs < since.atMs + ANSWER_MS) {
      const leader = await this.askMajority();
      if (leader !== undefined) return leader.server;
      await this.sleep(POLL_MS);
    }
    return this.fail(leaderElection, this.noLeader(this.majority, since));
  }

  /** The working servers on the side that has a majority; empty if there is none. */
  get majority(): SimNode[] {
    return majorityOf(this.world, this.servers);
  }

  /** The server that leads in the latest term on the majority's side, if there is one now. */
  protected async askMajority(): Promise<{ server: SimNode; term: number } | undefined> {
    const side = this.majority;
    const states = await Promise.all(side.map((server) => this.state(server)));
    const termAt = (at: number): number => states[at]?.term ?? 0;
    const server = side.find((each, at) => {
      const followers = side.filter((_, other) => termAt(other) === termAt(at));
      // A server whose messages are dropped may be in a later term without ever deposing the leader.
      const isLatest = side.every((_, other) => termAt(other) <= termAt(at)) || this.isFiltered();
      return states[at]?.isLeader && !isPaused(each) && 2 * followers.length > this.servers.length && isLatest;
    });
    return server && { server, term: termAt(side.indexOf(server)) };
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
    withinMs = ANSWER_MS,
  ): Promise<void> {
    const since = this.now;
    while (!(await holds())) {
      if (this.world.nowMs >= since.atMs + withinMs)
        this.timeOut(property, unmet(since, withinMs), () => this.until(property, holds, unmet, withinMs));
      await this.sleep(POLL_MS);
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

  crashAll(): void {
    this.crash(...this.servers);
  }

  restartAll(): void {
    this.restart(...this.servers);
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
    if (reachable.length > 0)
      this.faults.inject({ kind: 'reconnect', node: node.id, to: idsOf(reachable), isPartial: cutOff.length > 0 });
  }
}

/** Ends the faults that are left in some groups and between them. The links of clients stay as they are. */
export function repair(cluster: Cluster, groups: readonly ServerGroup[]): void {
  const { network } = cluster.world;
  const servers = groups.flatMap((group) => group.servers);
  const ids = idsOf(servers);
  const hasLink = (isIt: (link: Link) => boolean) =>
    ids.some((from) => ids.some((to) => from !== to && isIt(network.link(from, to))));
  if (!network.isReliable || network.isReorderingReplies) {
    cluster.faults.inject({ kind: 'network-mode', isReliable: true, isReorderingReplies: false });
  }
  for (const group of groups) {
    if (group.connected.length < group.servers.length) group.connectAll();
    group.restart(...group.others(...group.running));
  }
  if (hasLink(({ isEnabled }) => !isEnabled)) cluster.separate(servers);
  if (hasLink(({ isCut }) => isCut)) cluster.mend({ from: servers, to: servers });
  if (hasLink(isPoor)) cluster.changeLinks(USUAL_QUALITY, servers, servers);
  for (const server of servers) if ((server.clock?.rate ?? 1) !== 1) cluster.setClock(server, 1);
}
