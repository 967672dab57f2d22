import type { RandomStream } from '../../base/random.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Cluster } from '../servers/cluster.ts';
import type { ServerGroup } from '../servers/server-group.ts';
import type { Trigger, Triggers } from './triggers.ts';

/** The target of one fault. */
export interface Aim {
  cluster: Cluster;
  random: RandomStream;
  triggers: Triggers;
  /** Undefined if the fault comes at a random time. */
  trigger: Trigger | undefined;
  /** A server: mostly the one of the trigger, or a leader. */
  node: SimNode;
  /** The node's Raft group; undefined for a single server. */
  group: ServerGroup | undefined;
  /** The other servers of the node's group. */
  peers: readonly SimNode[];
  /** The clients, and the servers outside the node's group. */
  outsiders: readonly SimNode[];
}

/** Begins a fault. @returns the function that ends it; nothing if it needs no end. */
export type SearchFault = (aim: Aim) => (() => void) | undefined;
