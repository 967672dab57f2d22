import type { SimNode } from '../../harness/nodes/sim-node.ts';

/** A step of a run that shows a violation: what was right, the mistake, or what came of it. */
export interface Evidence {
  /** Number of the event, 1-based. */
  event: number;
  /** Node id; null when the step is nobody's. */
  node: number | null;
  role: 'before' | 'mistake' | 'consequence';
  /** The log index that the step is about. */
  index?: number;
  /** Node id of the client that a server answers in the step, or owes an answer. */
  client?: number;
  /** The student's line that it is about, as `module/raft/raft.go:87`; absent: the step as a whole. */
  place?: string;
  /** One sentence that says what was seen, and supposes nothing: `server 2 votes for server 0 in term 2`. */
  text: string;
}

/** The time, and the number of the event that is going on. A world is one. */
export interface Clock {
  readonly nowMs: number;
  readonly event: number;
}

/** A step that an observer has seen, and that may become evidence. */
export interface Sighting {
  event: number;
  node: SimNode;
  client?: SimNode;
}

/** @param what a clause without its subject, which is the node. */
export function evidence(role: Evidence['role'], { event, node, client }: Sighting, what: string): Evidence {
  return { event, node: node.id, role, text: `${node.spec.name} ${what}`, ...(client && { client: client.id }) };
}
