import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { requireMinimum } from '../../lab-test/require-minimum.ts';
import { nextMessage } from '../../servers/next-message.ts';
import type { RaftCluster } from '../cluster.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { PATIENTLY } from '../endings/expect-caught-up.ts';
import { leaderCompleteness } from '../properties.ts';

const ROUNDS = 3;
/** The leader has the answers of S2 and S3 by then, and S3 does not miss it yet. */
const CONFIRMED_MS = 140;
const ELECTION_MS = 10_000;
/** Some leaders send a limited number of entries at once: the older ones are confirmed before the leader's own. */
const OLDER_ENTRIES = [
  [1, 1],
  [1, 10],
  [70, 140],
] as const;

/**
 * The schedule of Figure 8. No timer has to be steered: the servers that reach each other can elect one of them only,
 * or several that will do equally well.
 *
 * @see Ongaro & Ousterhout 2014, §5.4.2, Figure 8
 */
export const figure8Commit = defineRaftTest({
  name: 'raft/persistence/figure-8-commit',
  title: 'an entry from an earlier term is not committed by counting replicas (Figure 8)',
  property: leaderCompleteness,
  servers: 5,
  isExtra: true,
  faults: ['successive partitions, each leaving at most three of the five servers connected'],
  minimum: { commits: 2 * ROUNDS, elections: ROUNDS, faults: { partition: 5 * ROUNDS } },
  async run({ cluster }) {
    let competed = 0;
    for (let round = 0; round < ROUNDS; round++) {
      if (await compete(cluster, replicateOlder)) competed++;
    }
    await cluster.agree();
    requireMinimum([{ what: 'entries that compete for an index as in Figure 8', least: 1, count: competed }]);
  },
  async end(cluster, ending) {
    for (const range of OLDER_ENTRIES) {
      const entries = ending.draw('operations', range);
      ending.stage(
        `Raft’s Figure 8: entries from an earlier term (${entries} of them) reach a majority, but the new leader’s own entry does not`,
      );
      await compete(cluster, replicateOlderOnly, entries);
      await cluster.agree(PATIENTLY);
    }
  },
});

/** Step (c): lets the next leader bring the older command to S3. */
type Spread = (cluster: RaftCluster, s3: SimNode, command: string) => Promise<void>;

/** Plays the figure once. @returns whether two entries have competed for an index. */
async function compete(cluster: RaftCluster, spread: Spread, entries = 1): Promise<boolean> {
  await cluster.agree();

  // (a) S1 leads, and replicates an entry to S2 only.
  const s1 = await cluster.electedLeader();
  const s2 = cluster.next(s1);
  cluster.partition([s1, s2]);
  const command = cluster.freshCommand();
  const older = await cluster.start(s1, command);
  if (!older?.isLeader) return giveUp(cluster);
  for (let entry = 1; entry < entries; entry++) await cluster.start(s1);
  await cluster.replicate();

  // (b) Without them S5 is elected, and takes another entry for the same index, which nobody else gets.
  const rest = cluster.others(s1, s2);
  cluster.partition(rest);
  const s5 = await cluster.electedLeader();
  const [s3, s4] = rest.filter((server) => server !== s5) as [SimNode, SimNode];
  cluster.partition([s5]);
  const newer = await cluster.start(s5);
  // A no-op of S5 may have taken that index.
  if (!newer?.isLeader || newer.index < older.index) return giveUp(cluster);

  // (c) S1, or S2, leads again, and replicates the older entry to S3: a majority has it, but it is not committed.
  cluster.partition([s1, s2, s3]);
  await spread(cluster, s3, command);

  // (d) Without them S5 has the latest log. It overwrites the older entry, which must not have been applied. Leaders
  // that begin with an entry of their own end the competition earlier, also rightly.
  cluster.partition([s3, s4, s5]);
  await cluster.agree(entries > 1 ? PATIENTLY : {});

  cluster.connect(s1, s2);
  return true;
}

/** Ends a round early. The next agreement needs a majority. */
function giveUp(cluster: RaftCluster): false {
  cluster.heal();
  return false;
}

async function replicateOlder(cluster: RaftCluster): Promise<void> {
  await cluster.electedLeader();
  await cluster.replicate();
}

/** The leader gets a command while S3 confirms the older one. It has an entry of its own term then, but no majority has. */
async function replicateOlderOnly(cluster: RaftCluster, s3: SimNode, command: string): Promise<void> {
  const { watch, world } = cluster;
  // S1 calls in its old term, too, until it is told of the later one.
  const isCurrent = (server: SimNode) => watch.roleOf(server)?.term === watch.roleOf(s3)?.term && watch.leads(server);
  const arrival = await nextMessage(world, 'onArrival', {
    matches: ({ from, to, args }) => to === s3 && isCurrent(from) && args.includes(command),
    withinMs: ELECTION_MS,
  });
  if (arrival === undefined) return;
  const leader = arrival.from;
  const letSend = cluster.cut([leader], [s3]);
  await cluster.start(leader);
  await cluster.elapse(CONFIRMED_MS);
  letSend();
}
