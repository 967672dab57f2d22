import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { RaftCluster } from './cluster.ts';

/**
 * Waits for something that the answers of muted servers bring about. A correct Raft may leave its replies empty, and answer
 * with RPCs of its own, which muting drops. So if these servers have tried to call, and no reply of theirs had their term, they
 * are unmuted, and the wait is repeated.
 *
 * @returns whether the condition holds.
 */
export async function untilAnswered(
  cluster: RaftCluster,
  muted: readonly SimNode[],
  condition: () => boolean,
  withinMs: number,
): Promise<boolean> {
  const { watch, world } = cluster;
  let isWaiting = true;
  let hasCalled = false;
  let hasRepliedWithTerm = false;
  world.observers.add({
    onSend({ from }) {
      hasCalled ||= muted.includes(from);
    },
    onReply({ to }, value) {
      if (!isWaiting || !muted.includes(to)) return;
      hasRepliedWithTerm ||= value.match(/\d+/g)?.includes(String(watch.termOf(to))) ?? false;
    },
  });
  const holds = await watch.until(condition, withinMs);
  isWaiting = false;
  if (holds || !hasCalled || hasRepliedWithTerm) return holds;
  cluster.connect(...muted);
  return watch.until(condition, withinMs);
}
