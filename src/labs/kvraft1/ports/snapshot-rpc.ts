import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { ELECTION_MS } from '../../key-value/service-group.ts';
import { expectSizes } from '../../key-value/sizes.ts';
import type { VersionedClerk } from '../../key-value/versioned/versioned-clerk.ts';
import { definePort } from '../../lab-test/define-port.ts';
import { defineKvraft1Test } from '../define-kvraft1-test.ts';
import { catchUpOnLongValues, snapshotRpc } from '../snapshots/snapshot-rpc.ts';
import { expectEntry, putAtLeastOnce } from './put-at-least-once.ts';

const PUTS = 50;

export const snapshotRpcPort = definePort(defineKvraft1Test, snapshotRpc, {
  servers: 3,
  maxRaftState: 1_000,
  minimum: { operations: PUTS, faults: { partition: 3 } },
  async run({ cluster }) {
    const [first, second, third] = cluster.servers as [SimNode, SimNode, SimNode];
    const create = (clerk: VersionedClerk, key: string) =>
      putAtLeastOnce(cluster, clerk, { key, value: key.toUpperCase(), version: 0 });
    const numbered = (key: string) => ({ key, value: key, version: 1 });
    const everywhere = cluster.newClerk();
    const a = await create(everywhere, 'a');
    await expectEntry(cluster, everywhere, a);

    cluster.partition([first, second], [third]);
    const withoutThird = cluster.newClerk([first, second]);
    for (let i = 0; i < PUTS; i++) await create(withoutThird, String(i));
    await cluster.elapse(ELECTION_MS);
    const b = await create(withoutThird, 'b');
    expectSizes(cluster);

    // Nothing is committed now without the server that has missed so much.
    cluster.partition([first, third], [second]);
    const withThird = cluster.newClerk([first, third]);
    const c = await create(withThird, 'c');
    await create(withThird, 'd');
    for (const entry of [a, b, numbered('1'), numbered('49')]) await expectEntry(cluster, withThird, entry);

    cluster.heal();
    const e = await create(everywhere, 'e');
    for (const entry of [c, e, numbered('1')]) await expectEntry(cluster, everywhere, entry);
  },
  end(cluster, ending) {
    ending.stage('a server misses fifty long values, and is then needed for a majority');
    return catchUpOnLongValues(cluster, 'long ');
  },
});
