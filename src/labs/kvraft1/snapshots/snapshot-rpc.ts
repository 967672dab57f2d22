import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { catchUpBySnapshot } from '../../key-value/properties.ts';
import { expectSizes } from '../../key-value/sizes.ts';
import { expectFound } from '../../key-value/versioned/expect-answer.ts';
import type { Kvraft1Cluster } from '../cluster.ts';
import { defineKvraft1Test } from '../define-kvraft1-test.ts';

const PUTS = 50;
/** The log of all puts would be longer than a trimmed log may be. */
const VALUE_CHARS = 150;

export const snapshotRpc = defineKvraft1Test({
  name: 'kvraft1/snapshots/snapshot-rpc',
  title: 'InstallSnapshot RPC: a lagging server catches up from a snapshot',
  property: catchUpBySnapshot,
  servers: 3,
  maxRaftState: 1_000,
  faults: ['a server partitioned while the others trim their logs, then needed for a majority'],
  minimum: { operations: 3 * PUTS, faults: { partition: 3 } },
  run: ({ cluster }) => catchUpOnLongValues(cluster),
});

function textOf(i: number): string {
  return String(i).padEnd(VALUE_CHARS, '.');
}

/** A server misses more than a trimmed log holds. @param prefix makes the keys new ones. */
export async function catchUpOnLongValues(cluster: Kvraft1Cluster, prefix = ''): Promise<void> {
  const judge = () => cluster.expectLinearizable();
  const [first, second, third] = cluster.servers as [SimNode, SimNode, SimNode];
  const everywhere = cluster.newClerk();
  await cluster.write(everywhere, `${prefix}a`, 'A');

  cluster.partition([first, second], [third]);
  const withoutThird = cluster.newClerk([first, second]);
  for (let i = 0; i < PUTS; i++) await cluster.write(withoutThird, `${prefix}${i}`, textOf(i));
  expectSizes(cluster);

  // Nothing is committed now without the server that has missed so much.
  cluster.partition([first, third], [second]);
  const withThird = cluster.newClerk([first, third]);
  await cluster.write(withThird, `${prefix}b`, 'B');
  for (let i = 0; i < PUTS; i++) {
    await expectFound(cluster.soon(withThird.get(`${prefix}${i}`)), { value: textOf(i), version: 1 }, judge);
  }
  const { log } = cluster;
  if (log.isObserving && log.installedBy(third) === 0) {
    cluster.fail(catchUpBySnapshot, {
      message: `${third.spec.name} needed a snapshot to catch up, but Raft never delivered one to its service`,
      expected: 'a snapshot delivered to its service: the other servers have trimmed the entries that it lacks',
      actual: 'entries only',
    });
  }

  cluster.heal();
  await cluster.write(everywhere, `${prefix}c`, 'C');
  await expectFound(cluster.soon(everywhere.get(`${prefix}b`)), { value: 'B', version: 1 }, judge);
}
