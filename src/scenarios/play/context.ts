import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { PreparedTest } from '../../testkit/lab-test/lab-test.ts';
import type { Cluster } from '../../testkit/servers/cluster.ts';
import type { Driver } from './driver.ts';
import { Handles } from './handles.ts';
import { MessageFilters } from './message-filters.ts';

/** What the verbs of one run share. */
export class Context {
  readonly driver: Driver;
  readonly cluster: Cluster;
  readonly handles: Handles;
  readonly filters: MessageFilters;
  /** The servers of each group. A single server is a group, too. */
  readonly groups: readonly (readonly SimNode[])[];
  /** The clerks that the scenario has started. */
  readonly clerks = new Set<SimNode>();

  constructor(driver: Driver, cluster: Cluster, groups: Context['groups']) {
    this.driver = driver;
    this.cluster = cluster;
    this.groups = groups;
    this.handles = new Handles(driver);
    this.filters = new MessageFilters(driver, this.handles, cluster.faults);
  }

  /** The running servers on the side that has a majority; empty if there is none. A shrunk run omits faults, so the world is asked. */
  majorityOf(servers: readonly SimNode[]): SimNode[] {
    const running = servers.filter(({ isAlive }) => isAlive);
    const sides = running.map((server) => running.filter((other) => this.#reaches(server, other)));
    return sides.find(({ length }) => 2 * length > servers.length) ?? [];
  }

  /** Tells in a clause why the majorities of some groups cannot work with each other, and with some other nodes. */
  lackOfMajority(nodes: readonly SimNode[] = [], groups: Context['groups'] = this.groups): string | undefined {
    const lacking = groups.find((servers) => this.majorityOf(servers).length === 0);
    if (lacking !== undefined)
      return `no majority of ${this.groups.length === 1 ? 'the servers' : lacking.map(({ spec }) => spec.name).join(', ')} is running and connected`;
    const needed = groups.flatMap((servers) => this.majorityOf(servers));
    for (const node of [...nodes, ...needed]) {
      if (!node.isAlive) return `${node.spec.name} is down`;
      const other = needed.find((server) => !this.#reaches(node, server));
      if (other !== undefined) return `${node.spec.name} is cut off from ${other.spec.name}`;
    }
    return undefined;
  }

  /** The same, or else a filter in the way of these clients. Any server may keep a client waiting, but no other clerk can. */
  obstacle(clients: readonly SimNode[], groups?: Context['groups']): string | undefined {
    const involved = this.driver.world.nodes.filter((node) => clients.includes(node) || !this.clerks.has(node));
    return this.lackOfMajority(clients, groups) ?? this.filters.obstacle(involved);
  }

  /**
   * Tells why a group may be unable to elect a leader and to commit. An untouched majority is not enough: a leader that hears
   * nothing keeps its followers for ever. Only a muted server is as harmless as a crashed one.
   *
   * @param awaited the servers that have yet to make progress.
   */
  obstacleInGroup(servers: readonly SimNode[], awaited: readonly SimNode[] = servers): string | undefined {
    const side = this.majorityOf(servers);
    const working = side.filter((server) => !this.filters.isMuted(server, side));
    const isEnough = 2 * working.length > servers.length && awaited.some((server) => working.includes(server));
    return this.lackOfMajority([], [servers]) ?? this.filters.obstacle(isEnough ? working : side);
  }

  #reaches(from: SimNode, to: SimNode): boolean {
    return from === to || this.driver.world.network.link(from.id, to.id).isEnabled;
  }
}

/** The options of a scenario, with their defaults. */
export interface Shape {
  servers: number;
  isReliable: boolean;
}

/** A lab's cluster, ready for a scenario. */
export interface Setup<Verbs> extends Pick<PreparedTest, 'judge' | 'lag' | 'stats'> {
  verbs: Verbs;
  before?(): Promise<void>;
  after?(): Promise<void>;
  /** The virtual time that the scenario may take, if that is less than usual. */
  limitMs?: number;
}
