import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Stage } from '../stage.ts';

/** Keys in different groups, by the number of their group. */
const GROUPS: Readonly<Record<'x' | 'y' | 'z', number>> = { x: 0, y: 1, z: 1 };

/** The replicas of a key's group, by site. */
export function replicasOf(stage: Stage, key: keyof typeof GROUPS): SimNode[] {
  return [0, 1, 2].map((replica) => stage.node(`group ${GROUPS[key]} replica ${replica}`));
}

/** The replica that leads a key's group now. */
export async function leaderOf(stage: Stage, key: keyof typeof GROUPS): Promise<SimNode> {
  let [leader, latest] = [undefined as SimNode | undefined, -1];
  for (const replica of replicasOf(stage, key)) {
    const state = await stage.call<{ term: number; isLeader: boolean }>(replica, 'getState');
    if (state?.isLeader && state.term > latest) [leader, latest] = [replica, state.term];
  }
  if (leader === undefined) throw new Error(`the group of ${key} has no leader`);
  return leader;
}

/** Names the clients, and gives each Paxos group one lane, as the lecture does. */
export function nameParties(stage: Stage, clients: Parameters<Stage['name']>[0]): void {
  stage.name({ ...clients, 'x’s group': replicasOf(stage, 'x'), 'y’s group': replicasOf(stage, 'y') });
}
