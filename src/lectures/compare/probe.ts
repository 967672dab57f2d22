import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { Request, Step } from '../../sdk/baseline.ts';
import { hasOnlyRead, isChange, type Measured } from './measurements.ts';
import type { DeployedSystem } from './system.ts';
import { type Traffic, TrafficMeter } from './traffic-meter.ts';
import { isReadOnly } from './workload.ts';

/** A system whose load has ended, so that a figure measured now does not depend on the rate of requests. */
export interface QuietSystem {
  world: World;
  system: DeployedSystem;
  timeScale: number;
  /** The node of each client. */
  clients: readonly SimNode[];
  /** The next request of the workload. */
  next(client: number): Request;
  ask(client: number, request: Request): Promise<Measured>;
}

/** The traffic of one request on average, and of a second without requests. Null: the workload has no such request. */
export interface Costs {
  read: Traffic | null;
  write: Traffic | null;
  idlePerS: Traffic;
}

const IDLE_MS = 10_000;
/** Time in which the last request has reached all replicas. */
const AFTERMATH_MS = 1_000;
/** A system that sends this many RPCs has shown all kinds of them, and is costly to watch any longer. */
const WATCHED_RPCS = 300;
/** Numbers of reads and of writes. A quick system makes as many as fit into {@link SAMPLE_MS}. */
const SAMPLE = { least: 10, most: 40 };
const SAMPLE_MS = 1_000;
/** Draws after which a workload counts as having no request of a kind. */
const DRAWS_MAX = 500;

/** Measures requests one at a time. Under load, a system may share a message among several. */
export async function probeCosts(quiet: QuietSystem): Promise<Costs> {
  const { world, system, timeScale } = quiet;
  // The meter would take a late message of the load for idle traffic, and then count no message of that kind.
  await world.sleep(AFTERMATH_MS);
  const meter = new TrafficMeter(world, system);
  const idleMs = await watch(world, meter, IDLE_MS * timeScale);
  const idlePerS = divided(meter.take(), idleMs / 1_000);
  // Reads come first, because a system may carry out a write long after its answer.
  return { read: await costOf(quiet, meter, true), write: await costOf(quiet, meter, false), idlePerS };
}

async function costOf(quiet: QuietSystem, meter: TrafficMeter, isRead: boolean): Promise<Traffic | null> {
  const { world } = quiet;
  const first = draw(quiet, 0, isRead);
  if (first === undefined) return null;
  // The first request also pays for the past: it looks for the leader, or depends on everything that was read.
  await quiet.ask(0, first);
  await watch(world, meter, AFTERMATH_MS);
  meter.take();
  const endMs = world.nowMs + SAMPLE_MS;
  const made: Measured[] = [];
  while (made.length < (world.nowMs < endMs ? SAMPLE.most : SAMPLE.least)) {
    made.push(await quiet.ask(0, draw(quiet, 0, isRead) ?? first));
  }
  await watch(world, meter, AFTERMATH_MS);
  const traffic = meter.take();
  const isTypical = (each: Measured) => each.outcome?.status === 'done' && hasOnlyRead(each) === isRead;
  return made.every(isTypical) ? divided(traffic, made.length) : null;
}

/** Lets time pass, and returns how much. */
async function watch(world: World, meter: TrafficMeter, longestMs: number): Promise<number> {
  const [startMs, rpcs] = [world.nowMs, meter.rpcs];
  for (let part = 0; part < 100 && meter.rpcs - rpcs < WATCHED_RPCS; part++) await world.sleep(longestMs / 100);
  return world.nowMs - startMs;
}

/**
 * Measures the time from a fault until every connected client has made a write.
 *
 * @param strike begins the fault, and returns false if it finds nothing to disturb.
 */
export async function probeRecovery(quiet: QuietSystem, strike: () => boolean): Promise<number | null> {
  const writes = quiet.clients.map((_, client) => ({ client, ...ownWrite(quiet, client) }));
  // A first write also looks for the leader and creates its key, perhaps in a shared directory. A name is free only once.
  const repeatable = writes.filter(({ steps }) => steps.every(({ op }) => op !== 'create'));
  await Promise.all(repeatable.map(({ client, id, steps }) => quiet.ask(client, { id, steps })));
  // Locks may outlive the answer.
  await quiet.world.sleep(AFTERMATH_MS);
  const startMs = quiet.world.nowMs;
  if (!strike()) return null;
  const connected = connectedClients(quiet);
  await Promise.all(
    writes.filter(({ client }) => connected.includes(client)).map((write) => insist(quiet, write.client, write)),
  );
  return quiet.world.nowMs - startMs;
}

/** A write of the workload, on keys that no other client uses. These are new, so it neither reads nor withdraws. */
function ownWrite(quiet: QuietSystem, client: number): Request {
  const write = draw(quiet, client, false);
  if (write === undefined) return quiet.next(client);
  const steps = write.steps.flatMap((step): Step[] => {
    if (!isChange(step)) return step.op === 'read' ? [] : [step];
    return [{ ...step, key: `${step.key}-${client}`, ...(step.op === 'add' && { amount: 1 }) }];
  });
  return { id: write.id, steps };
}

/** The clients on the larger side of a partition. A client that is cut off says nothing about the system. */
function connectedClients({ world, clients }: QuietSystem): number[] {
  const reached = clients.map(
    (from) => world.nodes.filter((to) => world.network.link(from.id, to.id).isEnabled).length,
  );
  return [...clients.keys()].filter((client) => reached[client] === Math.max(...reached));
}

/** Repeats a request until it is done. The pauses add at most a tenth to the time. */
async function insist({ world, ask }: QuietSystem, client: number, { id, steps }: Request): Promise<void> {
  const startMs = world.nowMs;
  for (let attempt = 0; ; attempt++) {
    if ((await ask(client, { id: `${id}-${attempt}`, steps })).outcome?.status === 'done') return;
    await world.sleep(Math.max(1, (world.nowMs - startMs) / 10));
  }
}

function draw({ next }: QuietSystem, client: number, isRead: boolean): Request | undefined {
  for (let draws = 0; draws < DRAWS_MAX; draws++) {
    const request = next(client);
    if (isReadOnly(request) === isRead) return request;
  }
  return undefined;
}

function divided({ messages, bytes, diskWrites }: Traffic, by: number): Traffic {
  return { messages: messages / by, bytes: bytes / by, diskWrites: diskWrites / by };
}
