import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { RaftCluster } from './cluster.ts';

/** A call to the sender of a request is taken for an answer if it is this close to the reply. */
const ANSWER_MS = 20;

/**
 * Waits for something that the answers of muted servers bring about. A correct Raft may leave its replies empty, and answer
 * with RPCs of its own, which muting drops. So if these servers seem to do that, they are unmuted, and the wait is repeated.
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
  const calls: { from: SimNode; to: SimNode; atMs: number }[] = [];
  const replies: typeof calls = [];
  let hasRepliedWithTerm = false;
  let hasRepliedWithNumber = false;
  world.observers.add({
    onSend({ from, to }) {
      if (isWaiting && muted.includes(from)) calls.push({ from, to, atMs: world.nowMs });
    },
    onReply({ from, to }, value) {
      if (!isWaiting || !muted.includes(to)) return;
      replies.push({ from: to, to: from, atMs: world.nowMs });
      const numbers: string[] = value.match(/\d+/g) ?? [];
      hasRepliedWithNumber ||= numbers.length > 0;
      hasRepliedWithTerm ||= numbers.includes(String(watch.termOf(to)));
    },
  });
  const holds = await watch.until(condition, withinMs);
  isWaiting = false;
  if (holds || calls.length === 0 || hasRepliedWithTerm) return holds;
  const answered = replies.filter(({ from, to, atMs }) =>
    calls.some((call) => call.from === from && call.to === to && Math.abs(call.atMs - atMs) <= ANSWER_MS),
  );
  // A reply with a wrong term is a mistake, unless a call brings the real answer.
  if (hasRepliedWithNumber && 2 * answered.length < replies.length) return false;
  cluster.connect(...muted);
  return watch.until(condition, withinMs);
}
