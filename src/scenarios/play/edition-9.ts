import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { MessageFilters } from './message-filters.ts';
import type { ScenarioFaults } from './scenario-faults.ts';

export interface Guessed {
  faults: ScenarioFaults;
  filters: MessageFilters;
  clerks: ReadonlySet<SimNode>;
}

/**
 * Only for released tokens and run folders, which must keep their verdicts. Their runs end at a timeout, and guess from the
 * shapes of the filters whether a fault was in the way. Each method names that fault in a clause.
 */
export class Edition9 {
  readonly #run: Guessed;
  readonly #nodes: readonly SimNode[];

  constructor(run: Guessed, nodes: readonly SimNode[]) {
    this.#run = run;
    this.#nodes = nodes;
  }

  ofClients(clients: readonly SimNode[], groups?: ScenarioFaults['groups']): string | undefined {
    const { faults, clerks } = this.#run;
    const involved = this.#nodes.filter((node) => clients.includes(node) || !clerks.has(node));
    return faults.lackOfMajority(clients, groups) ?? this.#among(involved);
  }

  /** @param awaited the servers that have yet to make progress. */
  inGroup(servers: readonly SimNode[], awaited: readonly SimNode[] = servers): string | undefined {
    const { faults, filters } = this.#run;
    const total = filters.added.filter(
      ({ given: { method, containing, where, count, kind } }) =>
        (method ?? containing ?? where ?? count) === undefined && kind !== 'reply',
    );
    const side = faults.majorityOf(servers);
    const working = side.filter((server) =>
      side.some((peer) => peer !== server && !total.some((each) => each.covers(server, peer))),
    );
    const isEnough = 2 * working.length > servers.length && awaited.some((server) => working.includes(server));
    return faults.lackOfMajority([], [servers]) ?? this.#among(isEnough ? working : side);
  }

  inAnyGroup(): string | undefined {
    const { faults } = this.#run;
    return faults.lackOfMajority() ?? faults.groups.map((group) => this.inGroup(group)).find(Boolean);
  }

  ofWorkers(workers: readonly SimNode[]): string | undefined {
    const held = this.#run.filters.active.flatMap(({ caught }) => caught.flatMap(({ rpc }) => [rpc.from, rpc.to]));
    return workers.every((each) => held.includes(each)) ? 'the scenario holds a message of every worker' : undefined;
  }

  #among(nodes: readonly SimNode[]): string | undefined {
    return this.#run.filters.active.find((each) => each.coversAny(nodes))?.clause;
  }
}
