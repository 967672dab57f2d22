import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Stage } from '../stage.ts';

/** A key whose region has machine 3 for its primary, and machines 4 and 5 for its backups. */
export const KEY = 'x';

/** The replicas of {@link KEY}, the primary first. */
export function replicasOf({ system }: Stage): [primary: SimNode, ...backups: SimNode[]] {
  return system.servers.slice(3, 6) as [SimNode, ...SimNode[]];
}

/** Lets nodes crash, and with them all messages that they have just sent. */
export function crashWithMessages(stage: Stage, ...nodes: readonly SimNode[]): void {
  stage.cutOff(...nodes);
  stage.crash(...nodes);
}

/** Names the clients, and the replicas of x with the configuration manager CM. */
export function nameReplicas(stage: Stage, clients: Readonly<Record<string, SimNode>>): void {
  const [primary, ...backups] = replicasOf(stage);
  stage.name({ ...clients, primary, backups, CM: stage.node('manager') });
}

/** Names the clients, and the primaries of x and y. */
export function namePrimaries(stage: Stage, clients: Readonly<Record<string, SimNode>>): void {
  stage.name({ ...clients, 'x’s primary': stage.node('machine 3'), 'y’s primary': stage.node('machine 4') });
  // The primary of y is a backup of x, too. The lecture leaves replication aside at this point.
  stage.leaveOut(/^(COMMIT-BACKUP|TRUNCATE)/);
}
