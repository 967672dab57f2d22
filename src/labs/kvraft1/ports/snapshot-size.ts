import { expectSizes, expectSmallSnapshots } from '../../key-value/sizes.ts';
import { definePort } from '../../lab-test/define-port.ts';
import { defineKvraft1Test } from '../define-kvraft1-test.ts';
import { snapshotSize } from '../snapshots/snapshot-size.ts';
import { type Entry, expectEntry, putAtLeastOnce } from './put-at-least-once.ts';

const PUTS = 400;

export const snapshotSizePort = definePort(defineKvraft1Test, snapshotSize, {
  servers: 3,
  maxRaftState: 1_000,
  minimum: { operations: 2 * PUTS },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    let entry: Entry = { key: 'x', value: '', version: 0 };
    for (let put = 0; put < PUTS; put++) {
      entry = await putAtLeastOnce(cluster, clerk, { ...entry, value: String(put % 2) });
      await expectEntry(cluster, clerk, entry);
    }
    expectSizes(cluster);
    expectSmallSnapshots(cluster);
  },
});
