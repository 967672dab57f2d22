import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { PreparedTest } from '../lab-test/lab-test.ts';
import type { Cluster } from '../servers/cluster.ts';
import type { ServerGroup } from '../servers/server-group.ts';

/** A moment that the student's code offers for a fault: it sends an RPC, uses a file, or gets a call. */
export interface Point {
  node: SimNode;
  /** The RPC's method, or the operation. */
  name: string;
  /** The server that is asked, if any. */
  server?: SimNode;
  /** The Raft group which that server leads. */
  group?: ServerGroup | undefined;
}

/** Something that may happen while a fault lasts. */
export interface DrawnEvent {
  /** A clause for the student: `the servers restart`. */
  what: string;
  /** Below 1 for an event that is costly, or can hide what the others have done. */
  chance?: number;
  /** True if it must not meet another fault of the servers, since no majority might be left. */
  disturbsServers?: true;
  /** For a rival's change: it is made so many times in a row, and a run draws one of these numbers. */
  times?: readonly number[];
  isPossible?(): boolean;
  /** @returns false if the fault is in its way, so that it is not worth repeating. */
  happen(): Promise<unknown>;
}

/** A few operations in a new world. */
export interface SmallWorkload {
  cluster: Cluster;
  observed: Pick<PreparedTest, 'judge' | 'lag' | 'stats'>;
  /** The Raft groups that faults may disturb. */
  groups(): readonly ServerGroup[];
  /** In the order in which they happen. A run has some of them. */
  events: readonly DrawnEvent[];
  /** Runs without faults. */
  setUp(): Promise<unknown>;
  /** Makes the operations, and reports their points. */
  act(reach: (point: Point) => void): Promise<unknown>;
  /** Runs when the fault is over: ends whatever else makes calls wait. */
  settle?(): Promise<unknown>;
  /** Waits for calls that nothing hinders any more. @throws PropertyViolated when they take too long. */
  soon(calls: Promise<unknown>): Promise<unknown>;
  /** Reads the state, and shows that work can go on. @throws PropertyViolated when something is wrong. */
  readBack(): Promise<unknown>;
}

/**
 * Reports some RPCs as points. A request to a follower is none, and neither is the retry of a request. So the points have much the
 * same numbers whoever leads, and however often the code polls.
 */
export function watchRpcs(
  { cluster, groups }: Pick<SmallWorkload, 'cluster' | 'groups'>,
  isWatched: (rpc: Rpc) => boolean,
  reach: (point: Point) => void,
): void {
  const latest = new Map<SimNode, Rpc>();
  cluster.world.observers.add({
    beforeSend(rpc) {
      if (!isWatched(rpc)) return;
      const { from: node, to: server, method, args } = rpc;
      const group = groups().find(({ servers }) => servers.includes(server));
      if (group?.watch.roleOf(server)?.isLeader === false) return;
      if (latest.get(node)?.method === method && latest.get(node)?.args === args) return;
      latest.set(node, rpc);
      reach({ node, name: method, server, group });
    },
  });
}
