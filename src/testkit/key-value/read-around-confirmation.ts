import { freshReads } from '../contract/services.ts';
import { background } from '../lab-test/background.ts';
import { type AnyGroup, ELECTION_MS } from './service-group.ts';

/** The others have a new leader by then, and a write of its own. */
const LATE_MS = 4_000;
/** A clerk finds the one server that it reaches in this time, and the entry reaches the followers. */
const REPLICATION_MS = 250;
/** Times of the reads, from the moment at which the first confirmation may arrive. */
const READS_MS = [-1_000, -300, -100, 0, 100, REPLICATION_MS];

/** The scenario of a short run, for every replicated key/value service. */
export const AROUND_CONFIRMATION = {
  what: 'clients read from a deposed leader, before and after it receives delayed acknowledgments of its last entry',
  property: freshReads,
  servers: 3,
  minimum: { operations: 2 * READS_MS.length },
  run: ({ cluster }: { cluster: AnyGroup }) => readAroundConfirmation(cluster),
};

async function readAroundConfirmation(cluster: AnyGroup): Promise<void> {
  const { world } = cluster;
  const [writer, other] = [cluster.clerk(), cluster.clerk()];
  const readers = READS_MS.map((atMs) => ({ clerk: cluster.clerk(), atMs }));
  const stranded = [writer, ...readers.map(({ clerk }) => clerk)];
  await cluster.sleep(ELECTION_MS);
  for (const clerk of stranded) await cluster.soon(clerk.get('news'));
  const leader = await cluster.checkOneLeader();
  const others = cluster.others(leader);
  for (const clerk of stranded) cluster.limit(clerk, [leader]);
  cluster.limit(other, others);

  cluster.changeLinks({ latencyMs: [LATE_MS, LATE_MS] }, others, [leader]);
  const confirmedMs = world.nowMs + LATE_MS;
  const waiting = [background(cluster.create(writer, 'last entry', 'x last y'))];
  await cluster.sleep(REPLICATION_MS);
  cluster.partition([leader], others);
  cluster.changeLinks({ latencyMs: undefined }, others, [leader]);
  await cluster.soon(cluster.create(other, 'news', 'x new y'));
  for (const { clerk, atMs } of readers) {
    await cluster.sleep(Math.max(0, confirmedMs + atMs - cluster.random.between(0, 50) - world.nowMs));
    waiting.push(background(clerk.get('news')));
  }
  await cluster.sleep(REPLICATION_MS);

  cluster.connectAll();
  for (const clerk of [other, ...stranded]) cluster.limit(clerk, cluster.servers);
  await cluster.soon(Promise.all(waiting));
  // This get tells a stale read from a lost write.
  await cluster.soon(other.get('news'));
}
