import type { RandomStream } from '../../base/random.ts';
import type { FaultInjector } from '../../harness/faults/injector.ts';
import type { AnyFault } from '../../harness/faults/registry.ts';
import type { World } from '../../harness/world.ts';
import type { Settings } from './settings.ts';

/** Fewer nodes in a ring would all hear each other. */
const RING_NODES_MIN = 4;
/** The most of a test's time that one partition takes. */
const LONGEST_SHARE = 3 / 4;

/** Partitions the nodes again and again, or once, until the time limit. In the end the network is whole. */
export async function partitionNodes(world: World, faults: FaultInjector, settings: Settings): Promise<void> {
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
export function isHealed({ nodes, network }: World): boolean {
  const links = nodes.flatMap((from) => nodes.map((to) => network.link(from.id, to.id)));
  return links.every(({ isEnabled, isCut }) => isEnabled && !isCut);
}
