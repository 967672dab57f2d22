import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { World } from '../../../harness/world.ts';
import type { Observation } from './observation.ts';
import { cut } from './queries.ts';

/** The oldest call that still waits at one of these nodes; undefined if all have returned. */
export function waitingCall(world: World, nodes: readonly SimNode[], withinMs: number): Observation | undefined {
  const call = world.pendingCalls.find(({ node }) => nodes.includes(node));
  if (call === undefined) return undefined;
  const { node, method, args, sinceMs } = call;
  return { kind: 'call-waits', node: node.spec.name, method, args: cut(args), sinceMs, nowMs: world.nowMs, withinMs };
}
