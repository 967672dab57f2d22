import type { SimNode } from '../../../../harness/nodes/sim-node.ts';
import { nextMessage } from '../../../../testkit/servers/next-message.ts';
import type { RaftCluster } from '../../cluster.ts';
import { PATIENTLY } from '../../final-phases/expect-caught-up.ts';
import { compete } from '../../persistence/compete.ts';
import type { Stages } from '../situation-runs.ts';

/** The leader has the answers of S2 and S3 by then, and S3 does not miss it yet. */
const CONFIRMED_MS = 140;

/** Some leaders send a limited number of entries at once: the older ones are confirmed before the leader's own. */
const OLDER_ENTRIES = [
  [1, 1],
  [1, 10],
  [70, 140],
] as const;

export async function olderEntries(cluster: RaftCluster, stages: Stages): Promise<void> {
  for (const range of OLDER_ENTRIES) {
    const entries = stages.draw('operations', range);
    stages.begin(
      `Raft’s Figure 8: entries from an earlier term (${entries} of them) reach a majority, but the new leader’s own entry does not`,
    );
    await compete(cluster, replicateOlderOnly, entries);
    await cluster.agree(PATIENTLY);
  }
}

/** The leader gets a command while S3 confirms the older one. It has an entry of its own term then, but no majority has. */
async function replicateOlderOnly(cluster: RaftCluster, s3: SimNode, command: string): Promise<void> {
  const ELECTION_MS = 10_000;
  const { watch, world } = cluster;
  // S1 calls in its old term, too, until it is told of the later one.
  const isCurrent = (server: SimNode) => watch.roleOf(server)?.term === watch.roleOf(s3)?.term && watch.leads(server);
  const arrival = await nextMessage(world, 'onArrival', {
    matches: ({ from, to, args }) => to === s3 && isCurrent(from) && args.includes(command),
    withinMs: ELECTION_MS,
  });
  if (arrival === undefined) return;
  const leader = arrival.from;
  const letSend = cluster.drop({ from: leader, to: s3 }).stop;
  await cluster.submit(leader);
  await cluster.sleep(CONFIRMED_MS);
  letSend();
}
