// What a call of the submission's methods has returned, or that it has not.

import { kind, type NodeName, seconds } from './kind.ts';
import { type Call, callsOf, isSameText, ROUNDING_MS } from './queries.ts';

/** A call that the test has made. */
export interface NamedCall {
  node: NodeName;
  method: string;
  /** The list of arguments as JSON, which may be cut. */
  args: string;
}

/** `put("k", "v")`. */
export function showCall({ method, args }: Omit<NamedCall, 'node'>): string {
  return `${method}(${args.replace(/^\[|\]$/g, '')})`;
}

export function isCall({ method, args }: Omit<NamedCall, 'node'>, call: Call): boolean {
  return call.method === method && isSameText(call.args, args);
}

export const CALLS = {
  'call-waits': kind<NamedCall & { sinceMs: number; nowMs: number; withinMs: number }>({
    words: ({ node, sinceMs, nowMs, withinMs, ...call }) => ({
      message: `${node} has been waiting for too long`,
      expected: `the call returns within ${seconds(withinMs)}`,
      actual: `${node} called ${showCall(call)} at ${sinceMs.toFixed(1)} ms and has no answer at ${nowMs.toFixed(1)} ms`,
    }),
    holdsIn: (seen, run) =>
      callsOf(run, seen.node).some(
        (call) => isCall(seen, call) && !call.returned && Math.abs(call.called.atMs - seen.sinceMs) < ROUNDING_MS,
      ),
  }),
};
