import type { SimNode } from '../nodes/sim-node.ts';

/** A group that works while it has a connected majority. */
export interface Replicas {
  readonly servers: readonly SimNode[];
  /** Lets all servers reach each other again. */
  connectAll(): void;
}
