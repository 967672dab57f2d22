import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { CrashableEffect } from '../../harness/step-effects.ts';
import { endsWithin } from '../../testkit/lab-test/within.ts';
import type { Cluster } from '../../testkit/servers/cluster.ts';

/** A server may go on with an operation after it has answered, as a coordinator does with its decision. */
const AFTERMATH_MS = 100;
/** A chatty solution has any number of effects. */
const CRASHES_MAX = 40;

export interface CrashSeries {
  servers: readonly SimNode[];
  downMs: number;
  recoveryMs: number;
  /** No round begins after this time. */
  untilMs: number;
  /** Begins the operation. @returns what waits for it. */
  begin(round: number): () => Promise<unknown>;
}

interface Effect {
  node: SimNode;
  kind: CrashableEffect;
  skip: number;
}

/** Makes an operation once to learn the servers' effects, and then again for each of them, with a crash right after it. */
export async function crashAtEachEffect(cluster: Cluster, series: CrashSeries): Promise<void> {
  const { world } = cluster;
  const { servers, downMs, recoveryMs, untilMs, begin } = series;
  const effects: Effect[] = [];
  let isLearning = true;
  let onStop: ((node: SimNode) => void) | undefined;
  const note = (node: SimNode, kind: CrashableEffect): void => {
    if (!isLearning || !servers.includes(node)) return;
    const skip = (effects.findLast((each) => each.node === node && each.kind === kind)?.skip ?? -1) + 1;
    effects.push({ node, kind, skip });
  };
  world.observers.add({
    onSend: ({ from }) => note(from, 'send'),
    onReply: ({ to }) => note(to, 'reply'),
    onPersist: (node) => note(node, 'persist'),
    onStop: (node) => onStop?.(node),
  });
  const sinceMs = world.nowMs;
  await begin(0)();
  await cluster.sleep(AFTERMATH_MS);
  isLearning = false;
  const withinMs = Math.ceil(2 * (world.nowMs - sinceMs));
  for (const [at, { node, kind, skip }] of cluster.random.shuffle(effects).slice(0, CRASHES_MAX).entries()) {
    if (world.nowMs > untilMs) return;
    const crashed = new Promise<void>((resolve) => {
      onStop = (stopped) => {
        if (stopped !== node) return;
        resolve();
        world.wakeDriver();
      };
    });
    cluster.crashAfter(node, kind, { skip, withinMs });
    const returned = begin(at + 1);
    if (await endsWithin(world, withinMs, crashed)) await cluster.sleep(downMs);
    if (!node.isAlive) cluster.restart(node);
    await returned();
    await cluster.sleep(recoveryMs);
  }
}
