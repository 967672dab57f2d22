import type { NodeRuntime } from 'labs/runtime';

const FIRST_PAUSE_MS = 5;
const LONGEST_PAUSE_MS = 200;

/** Repeats an RPC until the other side has answered. The other side may receive the request more than once. */
// biome-ignore lint/suspicious/noExplicitAny: the caller states the reply's type
export async function callUntilAnswered<Reply = any>(
  runtime: Pick<NodeRuntime, 'rpc'>,
  to: number,
  method: string,
  args: unknown,
): Promise<Reply> {
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
    const reply = await runtime.rpc(to, method, args);
    if (reply !== undefined) return reply;
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
}
