import { promptReplication } from '../../contract/replicated.ts';
import { LABRPC } from '../../harness/network/profile.ts';
import type { Evidence } from '../lab-test/evidence.ts';
import type { Cluster } from '../servers/cluster.ts';

/** A request, the entry to a follower, and two answers. They cost next to nothing in the course's own tests. */
const MESSAGES = 4;
/** The course's limit is a third of a heartbeat interval. */
export const OPERATION_MS = 100 / 3 + MESSAGES * Math.max(...LABRPC.latencyMs);

/** Tells whether operations of a single client were fast enough since `startMs`, one after the other. */
export function isPrompt({ world }: Cluster, operations: number, startMs: number): boolean {
  return (world.nowMs - startMs) / operations <= OPERATION_MS;
}

/** @throws PropertyViolated when operations of a single client took too long since `startMs`, one after the other. */
export function expectPrompt(
  cluster: Cluster,
  operations: number,
  startMs: number,
  evidence?: readonly Evidence[],
): void {
  if (isPrompt(cluster, operations, startMs)) return;
  cluster.failOrWarn(promptReplication, {
    kind: 'slow-operations',
    count: operations,
    sinceMs: startMs,
    nowMs: cluster.world.nowMs,
    mostMs: OPERATION_MS,
    ...(evidence && { evidence }),
  });
}
