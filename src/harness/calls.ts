import type { SimNode } from './nodes/sim-node.ts';

/** The return of a call of a node's API. */
export interface CallReturn {
  node: SimNode;
  method: string;
  /** JSON. */
  value: string;
  event: number;
}

/** A call of a node's API that has not returned. */
export interface PendingCall {
  node: SimNode;
  method: string;
  args: string;
  sinceMs: number;
  resolve(value: string | undefined): void;
}
