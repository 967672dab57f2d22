import type { RandomStream } from '../../base/random.ts';
import { FaultInjector } from '../../harness/faults/injector.ts';
import type { AnyFault } from '../../harness/faults/registry.ts';
import type { World } from '../../harness/world.ts';
import { background } from '../../testkit/lab-test/background.ts';
import { defineTest } from '../../testkit/lab-test/define-test.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import type { LabTest, PreparedTest, TestFacts } from '../../testkit/lab-test/lab-test.ts';
import { formatCost } from '../../testkit/lab-test/observations/maelstrom-words.ts';
import { Client, expectAnswers, expectEachTypeAnswered } from './client.ts';
import { efficientBroadcast } from './contract.ts';
import type { Flags } from './flags.ts';
import { Router } from './router.ts';
import { type Demands, readSettings, type Settings } from './settings.ts';
import type { Scene, Workload, WorkloadRun } from './workload.ts';
import { WORKLOADS, type WorkloadName } from './workloads/registry.ts';

/** Nodes start within this time. If all started at once, every batch would just miss the timer of the next node. */
const START_MS = 100;
const INIT_TIMEOUT_MS = 10_000;
/** Virtual time after the time limit, for recovery and final reads. */
const END_MS = 600_000;

export interface WorkloadEntry extends LabEntry {
  standalone: { workload: WorkloadName; challenge?: string };
}

/** The program for a challenge, or for any test of a workload. */
export function entryFor(workload: WorkloadName, challenge?: string): WorkloadEntry {
  const standalone = challenge === undefined ? { workload } : { workload, challenge };
  return { name: challenge ?? workload, exports: [], programs: {}, standalone };
}

export interface WorkloadTest extends Demands, Pick<TestFacts, 'name' | 'title' | 'holdRuns'> {
  flags: Flags;
}

/** Makes a test of a program that speaks Maelstrom's protocol. @throws LabsError for a wrong flag. */
export function defineWorkloadTest(
  entry: WorkloadEntry,
  { name, title, flags, holdRuns, ...demands }: WorkloadTest,
): LabTest {
  const workload = WORKLOADS[entry.standalone.workload];
  const settings = { ...readSettings(flags), ...demands };
  const { hasPartitions, latencyMs, timeLimitMs, targets } = settings;
  const faults = [...(hasPartitions ? ['partitions'] : []), ...(latencyMs > 0 ? [`delays of ${latencyMs} ms`] : [])];
  const property = targets === undefined ? workload.property : efficientBroadcast;
  return defineTest(
    { entry, prepare: (world) => prepare(world, workload, settings) },
    { name, title, faults, property, limits: { virtualMs: timeLimitMs + END_MS }, ...(holdRuns && { holdRuns }) },
  );
}

function prepare(world: World, { forms, begin }: Workload, settings: Settings): PreparedTest {
  const router = new Router(world, settings);
  const faults = new FaultInjector(world);
  const scene: Scene = { world, router, forms, settings, history: [], random: world.stream('workload'), operations: 0 };
  const workload = begin(scene);
  return {
    async run() {
      await startNodes({ ...scene, history: [] }, workload);
      await Promise.all([runClients(scene, workload), partitionNodes(world, faults, settings)]);
      workload.judge?.();
      expectAnswers(scene.history, settings.availability);
      expectEachTypeAnswered(scene.history.filter(({ request }) => request.type !== 'read'));
      if (isHealed(world)) await workload.finish?.(router.nodes.map((node) => new Client(scene, node)));
      // Final reads count, as in Maelstrom: a program may answer no read while its nodes are cut off.
      expectEachTypeAnswered(scene.history);
    },
    judge: () => workload.judge?.(),
    stats() {
      const { operations, history } = scene;
      // Figures of a run that is nearly all partition would only be mistaken for those that have targets.
      const isCounted = router.serverMessages > 0 && operations > 0 && !settings.hasLastingPartition;
      return {
        peers: router.nodes.length,
        commits: history.filter(({ status }) => status === 'ok').length,
        faults: faults.schedule,
        ...(isCounted ? { figures: workload.figures?.() ?? formatCost(router.serverMessages / operations) } : {}),
      };
    },
  };
}

async function startNodes(scene: Scene, { greeting }: WorkloadRun): Promise<void> {
  const { world, router, settings, random } = scene;
  const clients = router.nodes.map((node) => new Client(scene, node));
  const started = clients.map(async (client) => {
    await world.sleep(random.between(0, START_MS));
    world.boot(client.node);
    return client.request({ type: 'init', node_id: client.node.spec.name, node_ids: settings.nodes }, INIT_TIMEOUT_MS);
  });
  expectAnswers(await Promise.all(started));
  if (greeting !== undefined) expectAnswers(await Promise.all(clients.map((client) => client.request(greeting))));
}

/** Gives operations to free clients at the test's rate, until the time limit. */
async function runClients(scene: Scene, workload: WorkloadRun): Promise<void> {
  const { world, router, settings } = scene;
  const random = world.stream('clients');
  const length = Math.min(world.variation.clients ?? settings.clients, settings.clients);
  const free = Array.from({ length }, (_, i) => new Client(scene, world.node(i % router.nodes.length)));
  const busy = new Map<Client, Promise<void>>();
  const endMs = world.nowMs + settings.timeLimitMs;
  if (settings.rate === 0) return world.sleep(settings.timeLimitMs);
  while (world.nowMs < endMs) {
    const client = random.pick(free);
    free.splice(free.indexOf(client), 1);
    scene.operations++;
    const done = workload.operate(client).then(() => {
      busy.delete(client);
      free.push(client);
    });
    busy.set(client, background(done));
    await world.sleep(Math.min(random.between(0, 2_000 / settings.rate), settings.timeLimitMs));
    if (free.length === 0) await Promise.race(busy.values());
  }
  await Promise.all(busy.values());
}

/** Fewer nodes in a ring would all hear each other. */
const RING_NODES_MIN = 4;
/** The most of a test's time that one partition takes. */
const LONGEST_SHARE = 3 / 4;

/** Partitions the nodes again and again, or once, until the time limit. In the end the network is whole. */
async function partitionNodes(world: World, faults: FaultInjector, settings: Settings): Promise<void> {
  const { hasPartitions, hasLastingPartition = false, timeLimitMs, nemesisIntervalMs } = settings;
  if (!hasPartitions || world.nodes.length < 2) return;
  const random = world.stream('partitions');
  const drawMs = () => (hasLastingPartition ? timeLimitMs : random.between(0, 2 * nemesisIntervalMs));
  const endMs = world.nowMs + timeLimitMs;
  // The first partition begins at once, as in Maelstrom, unless it lasts until the end.
  const longestMs = LONGEST_SHARE * timeLimitMs;
  for (
    let pauseMs = hasLastingPartition ? timeLimitMs - longestMs : 0;
    world.nowMs + pauseMs < endMs;
    pauseMs = drawMs()
  ) {
    await world.sleep(pauseMs);
    const nodes = random.shuffle(world.nodes.map(({ id }) => id));
    const isRing = !hasLastingPartition && nodes.length >= RING_NODES_MIN && random.chance(1 / 4);
    const { begin, end } = isRing ? ring(nodes) : split(nodes, random);
    for (const fault of begin) faults.inject(fault);
    await world.sleep(Math.min(drawMs(), longestMs, Math.max(0, endMs - world.nowMs)));
    for (const fault of end) faults.inject(fault);
  }
}

/** One node, a third or a half is cut off. */
function split(nodes: readonly number[], random: RandomStream): Record<'begin' | 'end', AnyFault[]> {
  const size = Math.max(1, Math.floor(nodes.length * random.pick([0, 1 / 3, 1 / 2])));
  return {
    begin: [{ kind: 'partition', groups: [nodes.slice(0, size), nodes.slice(size)] }],
    end: [{ kind: 'partition', groups: [nodes] }],
  };
}

/** Every node hears a majority, and no two hear the same one. */
function ring(nodes: readonly number[]): Record<'begin' | 'end', AnyFault[]> {
  const reach = Math.round(nodes.length / 4);
  const isFar = (steps: number) => Math.min(steps, nodes.length - steps) > reach;
  return {
    begin: nodes.map((node, at) => {
      const from = nodes.filter((_, other) => isFar(Math.abs(other - at)));
      return { kind: 'cut', from, to: [node], isCut: true };
    }),
    end: [{ kind: 'cut', from: nodes, to: nodes, isCut: false }],
  };
}

/** Can all nodes reach each other? A shrunk run may leave out the end of a partition. */
function isHealed({ nodes, network }: World): boolean {
  const links = nodes.flatMap((from) => nodes.map((to) => network.link(from.id, to.id)));
  return links.every(({ isEnabled, isCut }) => isEnabled && !isCut);
}
