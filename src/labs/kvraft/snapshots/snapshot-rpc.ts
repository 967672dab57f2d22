import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { catchUpBySnapshot } from '../../key-value/properties.ts';
import { ELECTION_MS } from '../../key-value/service-group.ts';
import { expectSizes } from '../../key-value/sizes.ts';
import { isBeforeEdition } from '../../lab-test/edition.ts';
import type { KvCluster } from '../cluster.ts';
import { defineKvTest } from '../define-kv-test.ts';

const PUTS = 50;
/** The log of all puts would be longer than a trimmed log may be. */
const VALUE_CHARS = 150;

export const snapshotRpc = defineKvTest({
  name: 'kvraft/snapshots/snapshot-rpc',
  title: 'InstallSnapshot RPC: a lagging server catches up from a snapshot',
  property: catchUpBySnapshot,
  servers: 3,
  maxRaftState: 1000,
  faults: ['a server partitioned while the others trim their logs, then needed for a majority'],
  minimum: { operations: PUTS + 12, faults: { partition: 3 } },
  edition: 4,
  run: ({ cluster }) => lagAndCatchUp(cluster, { isLong: isBeforeEdition(4, cluster.world.variation) }),
  async end(cluster, ending) {
    if (isBeforeEdition(4, cluster.world.variation)) return;
    ending.stage(`a server misses ${PUTS} puts again, with values of ${VALUE_CHARS} characters`);
    await lagAndCatchUp(cluster, { isLong: true });
  },
});

/** @param isLong false for the course's values, which are so short that a log may hold them all. */
async function lagAndCatchUp(cluster: KvCluster, { isLong }: { isLong: boolean }): Promise<void> {
  const [first, second, third] = cluster.servers as [SimNode, SimNode, SimNode];
  const textOf = (i: number) => String(i).padEnd(isLong ? VALUE_CHARS : 0, '.');
  const installed = cluster.log.installedBy(third);
  const everywhere = cluster.newClerk();
  await cluster.soon(everywhere.put('a', 'A'));
  await cluster.expectValue(everywhere, 'a', 'A');

  cluster.partition([first, second], [third]);
  const withoutThird = cluster.newClerk([first, second]);
  for (let i = 0; i < PUTS; i++) await cluster.soon(withoutThird.put(String(i), textOf(i)));
  await cluster.elapse(ELECTION_MS);
  await cluster.soon(withoutThird.put('b', 'B'));
  expectSizes(cluster);

  // Nothing is committed now without the server that has missed so much.
  cluster.partition([first, third], [second]);
  const withThird = cluster.newClerk([first, third]);
  await cluster.soon(withThird.put('c', 'C'));
  await cluster.soon(withThird.put('d', 'D'));
  await cluster.expectValue(withThird, 'a', 'A');
  await cluster.expectValue(withThird, 'b', 'B');
  await cluster.expectValue(withThird, '1', textOf(1));
  await cluster.expectValue(withThird, String(PUTS - 1), textOf(PUTS - 1));
  if (isLong && cluster.log.isObserving && cluster.log.installedBy(third) === installed) {
    cluster.fail(catchUpBySnapshot, {
      message: `${third.spec.name} needed a snapshot to catch up, but Raft never delivered one to its service`,
      expected: 'a snapshot delivered to its service: the other servers have trimmed the entries that it lacks',
      actual: 'entries only',
    });
  }

  cluster.heal();
  await cluster.soon(everywhere.put('e', 'E'));
  await cluster.expectValue(everywhere, 'c', 'C');
  await cluster.expectValue(everywhere, 'e', 'E');
  await cluster.expectValue(everywhere, '1', textOf(1));
}
