import type { NodeRuntime } from 'labs/runtime';
import { within } from './within.ts';

const PAUSE_MS = 5;

/** Repeats an RPC until the other side has answered, or this time is over, ms: then the result is undefined. */
export async function callFor<Reply>(
  ms: number,
  runtime: Pick<NodeRuntime, 'rpc'>,
  to: number,
  method: string,
  args: unknown,
): Promise<Reply | undefined> {
  const endMs = performance.now() + ms;
  for (let leftMs = ms; leftMs > 0; leftMs = endMs - performance.now()) {
    const reply = await within<Reply | undefined>(leftMs, runtime.rpc(to, method, args));
    if (reply !== undefined) return reply;
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  }
  return undefined;
}
