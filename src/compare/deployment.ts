import { known } from '../base/assert.ts';
import { type Machine, SERVER } from '../harness/machine/machine.ts';
import type { SimNode } from '../harness/nodes/sim-node.ts';
import type { World } from '../harness/world.ts';
import type { Outcome, Request } from '../sdk/baseline.ts';
import type { Topology } from './topology.ts';

/** Puts nodes into a world at the sites of a topology. */
export class Deployment {
  readonly world: World;
  readonly topology: Topology;
  readonly #sites = new Map<SimNode, string>();

  constructor(world: World, topology: Topology) {
    this.world = world;
    this.topology = topology;
  }

  get sites(): readonly string[] {
    return this.topology.sites;
  }

  /** The site of the i-th of several nodes that are distributed over the sites in turn; -1 is the last site. */
  siteAt(i: number): string {
    return known(this.sites.at(i % this.sites.length), 'site');
  }

  siteOf(node: SimNode): string {
    return known(this.#sites.get(node), () => `site of ${node.spec.name}`);
  }

  nodesAt(site: string): SimNode[] {
    return this.world.nodes.filter((node) => this.siteOf(node) === site);
  }

  /** The ids of some nodes, by their distance from the site of a place. */
  nearestFirst(ids: readonly number[], place: number): number[] {
    const distanceMs = (id: number) => this.topology.latencyMs(this.siteAt(place), this.siteOf(this.world.node(id)))[0];
    return ids.toSorted((a, b) => distanceMs(a) - distanceMs(b));
  }

  /** The id of the next node. Nodes that refer to each other are planned before they are added. */
  get nextId(): number {
    return this.world.nodes.length;
  }

  /** The ids that the next `count` nodes will get, if `skipped` others are added before them. */
  nextIds(count: number, skipped = 0): number[] {
    return Array.from({ length: count }, (_, i) => this.nextId + skipped + i);
  }

  /**
   * Adds a node and its links. The node is booted together with all others.
   *
   * @param place chooses the site, as in {@link siteAt}.
   * @param machine absent for a machine without costs, as for a client that only makes load.
   */
  add(name: string, program: string, options: unknown, place = 0, machine?: Machine): SimNode {
    const node = this.world.addNode({ name, program, options, ...(machine && { machine }) });
    const site = this.siteAt(place);
    this.#sites.set(node, site);
    for (const other of this.world.nodes) {
      const otherSite = this.siteOf(other);
      this.world.network.updateLink(node.id, other.id, { latencyMs: this.topology.latencyMs(site, otherSite) });
      this.world.network.updateLink(other.id, node.id, { latencyMs: this.topology.latencyMs(otherSite, site) });
    }
    return node;
  }

  /** Adds a node on the usual machine of a server. */
  addServer(name: string, program: string, options: unknown, place = 0): SimNode {
    return this.add(name, program, options, place, SERVER);
  }

  /** Lets some messages between sites be late, as the topology says, or ends that. */
  resendPackets(areLate = true): void {
    const { resent } = this.topology;
    if (resent === undefined) return;
    const change = { holdProbability: areLate ? resent.share : 0, holdDelayMs: resent.lateMs };
    for (const from of this.world.nodes) {
      for (const to of this.world.nodes) {
        if (this.siteOf(from) !== this.siteOf(to)) this.world.network.updateLink(from.id, to.id, change);
      }
    }
  }

  /** Adds `count` clients, distributed over the sites in turn. */
  addClients(count: number, optionsOf: (client: number) => unknown, name = 'client', program = name): SimNode[] {
    return Array.from({ length: count }, (_, i) => this.add(`${name} ${i}`, program, optionsOf(i), i));
  }

  /** Sends a request to the client program of a reference system. Undefined when nobody will ever know its effect. */
  async request(client: SimNode, request: Request): Promise<Outcome | undefined> {
    const answer = await this.world.call(client, 'request', [request]);
    return (JSON.parse(answer ?? 'null') as Outcome | null) ?? undefined;
  }

  bootAll(): void {
    for (const node of this.world.nodes) this.world.boot(node);
  }
}

/** The first of some servers that runs; if none does, the first of all. */
export function firstAlive(servers: readonly SimNode[]): SimNode {
  return servers.find(({ isAlive }) => isAlive) ?? known(servers[0], 'server');
}
