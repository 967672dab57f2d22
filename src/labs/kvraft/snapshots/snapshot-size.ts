import { smallSnapshots } from '../../key-value/properties.ts';
import { expectSizes, expectSmallSnapshots } from '../../key-value/sizes.ts';
import { defineKvTest } from '../define-kv-test.ts';

const ROUNDS = 200;

export const snapshotSize = defineKvTest({
  name: 'kvraft/snapshots/snapshot-size',
  title: 'snapshot size is reasonable',
  property: smallSnapshots,
  servers: 3,
  maxRaftState: 1000,
  minimum: { operations: 4 * ROUNDS },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    for (let round = 0; round < ROUNDS; round++) {
      for (const value of ['0', '1']) {
        await cluster.soon(clerk.put('x', value));
        await cluster.expectValue(clerk, 'x', value);
      }
    }
    expectSizes(cluster);
    expectSmallSnapshots(cluster);
  },
});
