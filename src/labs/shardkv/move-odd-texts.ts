import { asKeys, ODD_TEXTS } from '../../testkit/key-value/everyday-texts.ts';
import type { Gid, ShardKvCluster } from './cluster.ts';

/** Go and TypeScript agree on the shard of a key only if it is empty or begins with an ASCII character. */
const KEYS = ODD_TEXTS.filter((text) => /^($|[ -~])/.test(text));

/** Reads odd keys before they exist, and again after a write, a handover and a restart. `from` must be the only group. */
export async function moveOddTexts(cluster: ShardKvCluster, { from, to }: { from: Gid; to: Gid }): Promise<void> {
  const keys = asKeys(cluster.world, KEYS);
  const clerk = cluster.clerk();
  const read = async (): Promise<void> => {
    for (const key of keys) await cluster.soon(clerk.get(key));
    cluster.expectLinearizable();
  };
  await read();
  for (const key of keys) await cluster.soon(clerk.append(key, `x ${key} y`));
  await read();
  await cluster.join(to);
  await cluster.leave(from);
  await read();
  // This value makes the group take a snapshot.
  await cluster.soon(clerk.put('filler', '.'.repeat(2 * cluster.maxRaftState)));
  await read();
  cluster.group(to).restartAll();
  await read();
}
