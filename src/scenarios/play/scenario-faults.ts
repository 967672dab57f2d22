import type { AnyFault } from '../../harness/faults/registry.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { isPaused, majorityOf, reaches } from '../../harness/obstacles/majority.ts';
import { endObstacles } from '../../harness/obstacles/obstacles.ts';
import { type Cluster, idsOf } from '../../testkit/servers/cluster.ts';
import { namesOf } from './handles.ts';
import type { MessageFilters } from './message-filters.ts';

/** The faults of a scenario that still have an effect. A shrunk run omits some, so the world is asked. */
export class ScenarioFaults {
  readonly groups: readonly (readonly SimNode[])[];
  /** False in a part without persistence, where a crash cannot be undone. */
  canRestart = true;
  readonly #cluster: Cluster;
  readonly #filters: MessageFilters;

  constructor(cluster: Cluster, filters: MessageFilters, groups: ScenarioFaults['groups']) {
    this.#cluster = cluster;
    this.#filters = filters;
    this.groups = groups;
  }

  /** Names the faults that {@link endAll} would end, in clauses; undefined if there are none. */
  describe(): string | undefined {
    const clauses = [
      ...this.#smallerSides().map((side) => clause(side, 'cut off')),
      this.canRestart ? this.describeCrashes() : undefined,
      clause(this.groups.flat().filter(isPaused), 'paused'),
      ...this.#filters.active.map(({ clause }) => clause),
    ];
    return clauses.filter(Boolean).join(', and ') || undefined;
  }

  describeCrashes(): string | undefined {
    return clause(this.#crashed(), 'down');
  }

  /** No fault begins afterwards. */
  endAll(): void {
    const { world, faults } = this.#cluster;
    const repairs: AnyFault[] = [];
    if (this.#smallerSides().length > 0) repairs.push({ kind: 'partition', groups: [idsOf(world.nodes)] });
    if (this.canRestart) for (const { id } of this.#crashed()) repairs.push({ kind: 'restart', node: id });
    for (const { id } of this.groups.flat().filter(isPaused))
      repairs.push({ kind: 'pause', node: id, isPaused: false });
    endObstacles(world, [{ repairs }], faults);
    this.#filters.onlyWatch();
  }

  /** The working servers on the side that has a majority; empty if there is none. */
  majorityOf(servers: readonly SimNode[]): SimNode[] {
    return majorityOf(this.#cluster.world, servers);
  }

  /** Tells in a clause why the majorities of some groups cannot work with each other, and with some other nodes. */
  lackOfMajority(nodes: readonly SimNode[] = [], groups: ScenarioFaults['groups'] = this.groups): string | undefined {
    const lacking = groups.find((servers) => this.majorityOf(servers).length === 0);
    if (lacking !== undefined)
      return `no majority of ${this.groups.length === 1 ? 'the servers' : namesOf(lacking)} is running and connected`;
    const needed = groups.flatMap((servers) => this.majorityOf(servers));
    for (const node of [...nodes, ...needed]) {
      if (!node.isAlive) return `${node.spec.name} is down`;
      const other = needed.find((server) => !this.#reaches(node, server));
      if (other !== undefined) return `${node.spec.name} is cut off from ${other.spec.name}`;
    }
    return undefined;
  }

  /** A server that has exited by itself is no fault of the scenario. */
  #crashed(): SimNode[] {
    const faults = this.#cluster.faults.schedule.map(({ fault }) => fault);
    const lastOf = (id: number) =>
      faults.findLast((fault) => (fault.kind === 'crash' || fault.kind === 'restart') && fault.node === id);
    return this.groups.flat().filter(({ id, isAlive }) => !isAlive && lastOf(id)?.kind === 'crash');
  }

  /** The sides of the partition, without the one that has the most servers. */
  #smallerSides(): SimNode[][] {
    const sides: SimNode[][] = [];
    for (const node of this.#cluster.world.nodes) {
      const side = sides.find((each) => each.every((other) => this.#reaches(node, other)));
      if (side === undefined) sides.push([node]);
      else side.push(node);
    }
    return largestLast(sides, this.groups.flat()).slice(0, -1);
  }

  #reaches(from: SimNode, to: SimNode): boolean {
    return reaches(this.#cluster.world, from, to);
  }
}

export function largestLast(sides: SimNode[][], servers: readonly SimNode[]): SimNode[][] {
  const sizeOf = (side: readonly SimNode[]): number => side.filter((node) => servers.includes(node)).length;
  return sides.toSorted((a, b) => sizeOf(a) - sizeOf(b));
}

function clause(nodes: readonly SimNode[], state: string): string | undefined {
  return nodes.length === 0 ? undefined : `${namesOf(nodes)} ${nodes.length === 1 ? 'is' : 'are'} ${state}`;
}
