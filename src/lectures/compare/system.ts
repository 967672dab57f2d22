import { known } from '../../base/assert.ts';
import { type Machine, SERVER } from '../../harness/machine/machine.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { Outcome, Request, Step } from '../../sdk/baseline.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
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
    return this.#link(this.world.addNode({ name, program, options, ...(machine && { machine }) }), place);
  }

  addClient(name: string, program: string, options: unknown, place = 0, machine?: Machine): SimNode {
    return this.#link(
      this.world.addNode({ name, program, options, isClient: true, ...(machine && { machine }) }),
      place,
    );
  }

  #link(node: SimNode, place: number): SimNode {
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
    return Array.from({ length: count }, (_, i) => this.addClient(`${name} ${i}`, program, optionsOf(i), i));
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

/** A system of a lecture that has been put on a topology. */
export interface DeployedLectureSystem {
  servers: readonly SimNode[];
  clients: readonly SimNode[];
  /** Lets a client make a request, if that takes more than {@link Deployment.request}. */
  perform?(client: SimNode, request: Request): Promise<Outcome | undefined>;
  /** Time for the system to settle before anything is asked of it, ms; 0 by default. */
  warmUpMs?: number;
  /** Of a system with a block chain: the peers that keep it, and the seeds of the keys that have names. */
  chain?: { peers: readonly SimNode[]; people: readonly string[] };
}

/** A system of comparisons that has been put on a topology. */
export interface DeployedSystem extends DeployedLectureSystem {
  /** Number and bytes of the one-sided operations so far, which count as messages. */
  oneSided?(): { operations: number; bytes: number };
  /**
   * Servers with a part of their own, by its name: the leader; head, middle and tail. The first one is that whose loss
   * hurts most: faults strike it, unless a plan names another role.
   */
  roles: Readonly<Record<string, () => SimNode>>;
  /** The servers that now lead a group with data. Their sites decide how far a request travels. */
  leaders?(): readonly SimNode[];
  /**
   * Deeds of an adversary against this system, beyond crashes and the network, by the id of the fault plan that asks for
   * it. An action returns the function that ends it.
   */
  actions?: Readonly<Record<string, () => () => void>>;
  /** Work to do after that time, before clients make requests. */
  prepare?(): Promise<void>;
}

/** A kind of step: its `op`, and for a call the object that it is about. */
export type StepKind = Exclude<Step['op'], 'call'> | `call ${string}`;

/** Support for requests with several steps: `never` (the default), if all are `reads`, or `always` (transactions). */
export const SEVERAL_STEPS = ['never', 'reads', 'always'] as const;
export type SeveralSteps = (typeof SEVERAL_STEPS)[number];

/** The source of a system's programs: a module below `reference/systems`, or the submission's module for a lab. */
export type ProgramSource = { module: string } | { entry: LabEntry };

/** A system of a lecture. Questions are played on it, whatever API its nodes have. */
export interface LectureSystem {
  id: string;
  title: string;
  /** The source of its programs. */
  programs: ProgramSource;
  /** Adds the system's servers and `clients` clients, evenly distributed over the sites. */
  deploy(deployment: Deployment, clients: number): DeployedLectureSystem;
}

type Settings = Readonly<Record<string, number | 'auto'>>;

/** A system that takes part in comparisons. */
export interface System extends LectureSystem {
  /** Another name on the command line. */
  alias?: string;
  /** What the design gains and what it pays for that, in a line below its figures. */
  tradeOff?(topology: Topology): string;
  /** The replacement for a system from the submission, if the user has not solved that lab. */
  builtIn?: Pick<LectureSystem, 'title' | 'programs'>;
  /**
   * Promises of the system: ids of consistency levels, or of objects that are linearizable (`labs check --list`), or
   * `convergence`, or `settles`. A promise counts where the workload has requests that it is about.
   */
  claims: readonly string[];
  /** Kinds of faults under which the promises hold. */
  tolerates: readonly FaultClass[];
  /** Kinds of steps that its clients support. A workload with other kinds leaves the system out. */
  steps: readonly StepKind[];
  severalSteps?: SeveralSteps;
  /**
   * Factor by which the system is slower than others by nature; 1 by default. The length of its run, of the faults and
   * of its clients' pauses is multiplied by this factor.
   */
  timeScale?: number;
  /** The settings by name, with their usual values. An `auto` value follows from the topology. */
  settings?: Settings;
  /** The settings that may be 0. All others must be positive. */
  mayBeZero?: readonly string[];
  /** The same system with other settings. */
  with?(changes: Settings): System;
  /**
   * Number of nodes that all clients share, each with many requests at a time. Absent: every client is a node of its own,
   * with one request at a time.
   */
  clientNodes?: number;
  /**
   * Largest numbers of clients and of requests, for a system whose requests take much real time, as every signature does.
   * Absent: as many as the plan has.
   */
  load?: { readonly clientsMax: number; readonly requestsMax: number };
  /** The available sizes, the usual one, and the name of the unit. Absent for a system with only one size. */
  sizes?: { readonly of: string; readonly usual: number; readonly all: readonly number[] };
  /**
   * Adds the system's servers and `clients` clients, evenly distributed over the sites. `size` is one of {@link sizes},
   * by default the usual one.
   */
  deploy(deployment: Deployment, clients: number, size?: number): DeployedSystem;
}

/**
 * Kinds of faults. A system says which kinds it tolerates, so that a new plan changes no system:
 *
 * - `crash`: one server stops, and comes back with what it has stored;
 * - `crashes`: a second server stops before the first one has come back;
 * - `client-crash`: clients stop in the middle of a request, and start again without their memory;
 * - `partition`: some nodes cannot reach others;
 * - `delivery`: messages are lost, late, or arrive twice;
 * - `power-cut`: all nodes stop at once, and come back;
 * - `drift`: a clock runs at another speed, within the margin that leases leave;
 * - `clocks`: clocks are wrong by more than their bound;
 * - `majority`: an attacker has most of the votes, or of the hash power;
 * - `lies`: a server shows its clients what is not true.
 */
export type FaultClass =
  | 'crash'
  | 'crashes'
  | 'partition'
  | 'delivery'
  | 'power-cut'
  | 'client-crash'
  | 'drift'
  | 'clocks'
  | 'majority'
  | 'lies';
