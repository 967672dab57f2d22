import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Stage } from '../stage.ts';

export const FILE = 'log';

/** The chunkservers of the first chunk. The first one is its primary, and each stands in a rack of its own. */
export function replicasOf(stage: Stage): readonly [SimNode, SimNode, SimNode] {
  return [stage.node('chunkserver 0'), stage.node('chunkserver 1'), stage.node('chunkserver 2')];
}

/** The records that a client finds when it opens the file, in the order of the nearest replica, each once. */
export async function recordsAt(stage: Stage, client: SimNode): Promise<string> {
  await stage.call(client, 'open', FILE);
  return told([...new Set(await stage.call<string[]>(client, 'read', FILE))]);
}

export function told(records: readonly string[] = []): string {
  return records.length === 0 ? 'nothing' : records.join(', ');
}

/** Names the clients, the coordinator CO, and the chunkservers S1 to S4. */
export function nameParties(stage: Stage, clients: Readonly<Record<string, SimNode>>): void {
  const [S1, S2, S3] = replicasOf(stage);
  stage.name({ ...clients, S1, S2, S3, S4: stage.node('chunkserver 3'), CO: stage.node('coordinator') });
}
