import { isPoor, USUAL_QUALITY } from '../../harness/network/link.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { isPaused, majorityOf, reaches } from '../../harness/obstacles/majority.ts';
import { endObstacles } from '../../harness/obstacles/obstacles.ts';
import type { Cluster } from '../../testkit/servers/cluster.ts';
import { namesOf } from './handles.ts';
import type { MessageFilters } from './message-filters.ts';

/** The faults of a scenario that still have an effect. A shrunk run omits some, so the world is asked. */
export class ScenarioFaults {
  readonly groups: readonly (readonly SimNode[])[];
  /** False in a part without persistence, where a crash cannot be undone. */
  canRestart = true;
  /** The number of times that a node has crashed, inside a step or otherwise. */
  crashes = 0;
  readonly #cluster: Cluster;
  readonly #filters: MessageFilters;

  constructor(cluster: Cluster, filters: MessageFilters, groups: ScenarioFaults['groups']) {
    this.#cluster = cluster;
    this.#filters = filters;
    this.groups = groups;
    cluster.world.observers.add({ onStop: () => void this.crashes++ });
  }

  /** Names the faults that {@link endAll} would end, in clauses; undefined if there are none. */
  describe(): string | undefined {
    const clauses = [
      ...this.#smallerSides().map((side) => clause(side, 'cut off')),
      this.canRestart ? this.describeCrashes() : undefined,
      clause(this.groups.flat().filter(isPaused), 'paused'),
      this.#hasPoorLinks() && 'links delay or duplicate messages',
      clause(this.#skewed(), 'on a clock of another speed'),
      ...this.#filters.active.map(({ clause }) => clause),
    ];
    return clauses.filter(Boolean).join(', and ') || undefined;
  }

  /** Tells whether some fault may keep a call from returning, and not only delay it. */
  get areBlocking(): boolean {
    const isStopped = this.#cluster.world.nodes.some((node) => isPaused(node) || !node.isAlive);
    return isStopped || this.#smallerSides().length > 0 || this.#filters.active.length > 0;
  }

  describeCrashes(): string | undefined {
    return clause(this.#crashed(), 'down');
  }

  /** No fault begins afterwards. */
  endAll(): void {
    const cluster = this.#cluster;
    cluster.faults.mayOmit = () => false;
    if (this.#smallerSides().length > 0) cluster.connectAll();
    this.repairServers();
    endObstacles(cluster.world, [], cluster.faults);
    for (const filter of this.#filters.added) filter.onlyWatch();
  }

  /** Ends the crashes, the pauses, and the changes of links and clocks. */
  repairServers(): void {
    const cluster = this.#cluster;
    if (this.canRestart) cluster.restart(...this.#crashed());
    cluster.resume(...this.groups.flat().filter(isPaused));
    this.repairLinks();
    for (const server of this.#skewed()) cluster.setClock(server, 1);
  }

  repairLinks(): void {
    if (this.#hasPoorLinks()) this.#cluster.changeLinks(USUAL_QUALITY);
  }

  /** Tells in a clause why the majorities of some groups cannot work with each other, and with some other nodes. */
  lackOfMajority(nodes: readonly SimNode[] = [], groups: ScenarioFaults['groups'] = this.groups): string | undefined {
    const lacking = groups.find((servers) => majorityOf(this.#cluster.world, servers).length === 0);
    if (lacking !== undefined)
      return `no majority of ${this.groups.length === 1 ? 'the servers' : namesOf(lacking)} is running and connected`;
    const needed = groups.flatMap((servers) => majorityOf(this.#cluster.world, servers));
    for (const node of [...nodes, ...needed]) {
      if (!node.isAlive) return `${node.spec.name} is down`;
      const other = needed.find((server) => !reaches(this.#cluster.world, node, server));
      if (other !== undefined) return `${node.spec.name} is cut off from ${other.spec.name}`;
    }
    return undefined;
  }

  /** A server that has exited by itself is no fault of the scenario. */
  #crashed(): SimNode[] {
    const faults = this.#cluster.faults.schedule.map(({ fault }) => fault);
    const lastOf = (id: number) =>
      faults.findLast((fault) => (fault.kind === 'crash' || fault.kind === 'restart') && fault.node === id);
    const hasPoint = (id: number): boolean => faults.some((fault) => fault.kind === 'crash-point' && fault.node === id);
    return this.groups.flat().filter(({ id, isAlive }) => !isAlive && (lastOf(id)?.kind === 'crash' || hasPoint(id)));
  }

  #skewed(): SimNode[] {
    return this.groups.flat().filter(({ clock }) => (clock?.rate ?? 1) !== 1);
  }

  #hasPoorLinks(): boolean {
    const { nodes, network } = this.#cluster.world;
    return nodes.some((from) => nodes.some((to) => isPoor(network.link(from.id, to.id))));
  }

  /** The sides of the partition, without the one that has the most servers. */
  #smallerSides(): SimNode[][] {
    const sides: SimNode[][] = [];
    for (const node of this.#cluster.world.nodes) {
      const side = sides.find((each) => each.every((other) => reaches(this.#cluster.world, node, other)));
      if (side === undefined) sides.push([node]);
      else side.push(node);
    }
    return largestLast(sides, this.groups.flat()).slice(0, -1);
  }
}

export function largestLast(sides: SimNode[][], servers: readonly SimNode[]): SimNode[][] {
  const sizeOf = (side: readonly SimNode[]): number => side.filter((node) => servers.includes(node)).length;
  return sides.toSorted((a, b) => sizeOf(a) - sizeOf(b));
}

function clause(nodes: readonly SimNode[], state: string): string | undefined {
  return nodes.length === 0 ? undefined : `${namesOf(nodes)} ${nodes.length === 1 ? 'is' : 'are'} ${state}`;
}
