import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { RaftCluster } from '../cluster.ts';
import { PATIENTLY } from '../final-phase.ts';

/** Step (c): lets the next leader bring the older command to S3. */
type Spread = (cluster: RaftCluster, s3: SimNode, command: string) => Promise<void>;

/**
 * Plays Figure 8 once. No timer has to be steered: the servers that reach each other can elect one of them only,
 * or several that will do equally well.
 *
 * @returns whether two entries have competed for an index.
 * @see Ongaro & Ousterhout 2014, §5.4.2, Figure 8
 */
export async function compete(cluster: RaftCluster, spread: Spread, entries = 1): Promise<boolean> {
  await cluster.checkAgreement();

  // (a) S1 leads, and replicates an entry to S2 only.
  const s1 = await cluster.checkOneLeader();
  const s2 = cluster.next(s1);
  cluster.partitionAllBut([s1, s2]);
  const command = cluster.freshCommand();
  const older = await cluster.submit(s1, command);
  if (!older?.isLeader) return giveUp(cluster);
  for (let entry = 1; entry < entries; entry++) await cluster.submit(s1);
  await cluster.replicate();

  // (b) Without them S5 is elected, and takes another entry for the same index, which nobody else gets.
  const rest = cluster.others(s1, s2);
  cluster.partitionAllBut(rest);
  const s5 = await cluster.checkOneLeader();
  const [s3, s4] = rest.filter((server) => server !== s5) as [SimNode, SimNode];
  cluster.partitionAllBut([s5]);
  const newer = await cluster.submit(s5);
  // A no-op of S5 may have taken that index.
  if (!newer?.isLeader || newer.index < older.index) return giveUp(cluster);

  // (c) S1, or S2, leads again, and replicates the older entry to S3: a majority has it, but it is not committed.
  cluster.partitionAllBut([s1, s2, s3]);
  await spread(cluster, s3, command);

  // (d) Without them S5 has the latest log. It overwrites the older entry, which must not have been applied. Leaders
  // that begin with an entry of their own end the competition earlier, also rightly.
  cluster.partitionAllBut([s3, s4, s5]);
  await cluster.checkAgreement(entries > 1 ? PATIENTLY : {});

  cluster.connect(s1, s2);
  return true;
}

/** Ends a round early. The next agreement needs a majority. */
function giveUp(cluster: RaftCluster): false {
  cluster.connectAll();
  return false;
}
