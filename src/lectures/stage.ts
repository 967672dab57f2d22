import { known } from '../base/assert.ts';
import type { Bundle } from '../harness/nodes/bundle.ts';
import type { SimNode } from '../harness/nodes/sim-node.ts';
import { World } from '../harness/world.ts';
import { hostFor } from '../languages/hosts.ts';
import type { SourcePatch } from '../runner/submission/source-patch.ts';
import type { Outcome, Step } from '../sdk/baseline.ts';
import type { RunRecorder } from '../testkit/lab-test/observed-run/run-recorder.ts';
import { Cluster, idsOf } from '../testkit/servers/cluster.ts';
import { bundleSystem } from './compare/bundle-system.ts';
import { type DeployedLectureSystem, Deployment, type LectureSystem } from './compare/system.ts';
import { type Topology, threeRegions } from './compare/topology.ts';

/** A system on a topology, with clients that a script directs step by step. */
export class Stage extends Cluster {
  readonly deployment: Deployment;
  readonly system: DeployedLectureSystem;
  /** The nodes that the question speaks of, with the names that it gives them, in the order of their lanes. */
  readonly names = new Map<SimNode, string>();
  readonly notes: { event: number; atMs: number; text: string }[] = [];
  readonly unwanted: RegExp[] = [];
  /** The end of the set-up, with the number of faults that belong to the set-up. */
  beginning = { event: 0, atMs: 0, faults: 0 };
  #requests = 0;

  constructor(world: World, deployment: Deployment, system: DeployedLectureSystem) {
    super(world);
    this.deployment = deployment;
    this.system = system;
    this.begin();
  }

  /** Finds a node by its name, as `group 0 replica 1`. */
  node(name: string): SimNode {
    const found = this.world.nodes.find(({ spec }) => spec.name === name);
    if (found !== undefined) return found;
    throw new Error(`no node is named ${name}: ${this.world.nodes.map(({ spec }) => spec.name).join(', ')}`);
  }

  /** The servers that run one of these programs. */
  running(...programs: string[]): SimNode[] {
    return this.system.servers.filter(({ spec }) => programs.includes(spec.program));
  }

  /**
   * Gives nodes the names that the question uses: `stage.name({ C1: writer, head })`. Pages show these nodes. Several
   * nodes with one name share a lane, as the servers of a replicated service do.
   */
  name(nodes: Readonly<Record<string, SimNode | readonly SimNode[]>>): void {
    for (const [name, named] of Object.entries(nodes)) {
      for (const node of [named].flat()) this.names.set(node, name);
    }
  }

  /** Ends the set-up. The picture of the run begins here, and also shows the nodes that are named here. */
  begin(nodes: Parameters<Stage['name']>[0] = {}): void {
    this.name(nodes);
    this.notes.length = 0;
    this.beginning = { event: this.world.event, atMs: this.world.nowMs, faults: this.faults.schedule.length };
  }

  /** Writes a line into the picture of the run, for something that the script has counted or measured. */
  note(text: string): void {
    this.notes.push({ event: this.world.event, atMs: this.world.nowMs, text });
  }

  /** Keeps rows whose text matches out of the picture, so that those which the question is about have room. */
  leaveOut(pattern: RegExp): void {
    this.unwanted.push(pattern);
  }

  clientsAt(site: string): SimNode[] {
    return this.system.clients.filter((node) => this.deployment.siteOf(node) === site);
  }

  /** The first client at a site. */
  clientAt(site: string): SimNode {
    return known(this.clientsAt(site)[0], `client at ${site}`);
  }

  /** Cuts the links between a node and some others. */
  isolate(node: SimNode, from: readonly SimNode[]): void {
    this.faults.inject({ kind: 'isolate', node: node.id, from: idsOf(from), isPartial: true });
  }

  /** Gives messages from one node to another a latency, in ms. Replies the other way keep theirs. */
  delay(from: SimNode, to: SimNode, latencyMs: number): void {
    this.changeLinks({ latencyMs: [latencyMs, latencyMs] }, from, to);
  }

  /** Tells whether something ends within a time. */
  endsWithin(ms: number, work: Promise<unknown>): Promise<boolean> {
    return Promise.race([work.then(() => true), this.sleep(ms).then(() => false)]);
  }

  /** Calls a function of a node's own API. @returns its result, or undefined when the node has stopped. */
  async call<T>(node: SimNode, method: string, ...args: unknown[]): Promise<T | undefined> {
    const result = await this.world.call(node, method, args);
    return result === undefined ? undefined : (JSON.parse(result) as T);
  }

  /** Requests are for systems that take part in comparisons. */
  async request(client: SimNode, ...steps: Step[]): Promise<Outcome> {
    const request = { id: `r${this.#requests++}`, steps };
    const outcome = await (this.system.perform?.(client, request) ?? this.deployment.request(client, request));
    if (outcome === undefined) throw new Error(`${client.spec.name} has stopped`);
    return outcome;
  }

  /** The values that a client reads, by key. */
  async read(client: SimNode, ...keys: string[]): Promise<Record<string, string | null>> {
    const outcome = await this.request(client, ...keys.map((key): Step => ({ op: 'read', key })));
    if (outcome.status !== 'done') throw new Error(`the read was aborted: ${outcome.reason}`);
    const reads = outcome.accesses.flatMap((access) => (access.op === 'read' ? [[access.key, access.value]] : []));
    return Object.fromEntries(reads) as Record<string, string | null>;
  }

  write(client: SimNode, key: string, value: string): Promise<Outcome> {
    return this.request(client, { op: 'write', key, value });
  }
}

/** Bundles by module and patches. Questions share most of them. */
const bundles = new Map<string, Promise<Bundle>>();

function bundleOf({ programs }: LectureSystem, patches: readonly SourcePatch[], showsState: boolean): Promise<Bundle> {
  const { module } = programs as { module: string };
  const key = JSON.stringify([module, patches, showsState]);
  const bundle = bundles.get(key) ?? bundleSystem(module, patches, { showsState });
  bundles.set(key, bundle);
  return bundle;
}

/** Number of events after which a script that waits in vain fails. */
const EVENTS_MAX = 1_000_000;

export interface StageOptions {
  seed?: number;
  clients?: number;
  topology?: Topology;
  /** Changes of the system's code. */
  patches?: readonly SourcePatch[];
  /** Writes down the run. */
  recorder?: RunRecorder;
  /** Called before the script. */
  onStage?: (stage: Stage) => void;
}

/** Runs a script with a system that has just been deployed. */
export async function onStage<T>(
  system: LectureSystem,
  script: (stage: Stage) => Promise<T>,
  { seed = 1, clients = 3, topology = threeRegions, patches = [], recorder, onStage: tell }: StageOptions = {},
): Promise<T> {
  const host = hostFor(await bundleOf(system, patches, recorder !== undefined));
  const limits = { virtualMs: Infinity, eventsPerMs: Infinity, events: EVENTS_MAX, bytes: Infinity };
  const world = new World({ seed, host, limits, ...recorder?.options, notesPlaces: false });
  recorder?.options.onWorld?.(world);
  const deployment = new Deployment(world, topology);
  const deployed = system.deploy(deployment, clients);
  deployment.bootAll();
  try {
    return await world.run(async () => {
      await world.sleep(deployed.warmUpMs ?? 0);
      const stage = new Stage(world, deployment, deployed);
      tell?.(stage);
      return script(stage);
    });
  } finally {
    host.close();
  }
}
