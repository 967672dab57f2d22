import { smallSnapshots } from '../../key-value/properties.ts';
import { expectSizes, expectSmallSnapshots } from '../../key-value/sizes.ts';
import { expectAnswer, expectFound } from '../../key-value/versioned/expect-answer.ts';
import { defineKvraft1Test } from '../define-kvraft1-test.ts';

const ROUNDS = 200;

export const snapshotSize = defineKvraft1Test({
  name: 'kvraft1/snapshots/snapshot-size',
  title: 'snapshot size is reasonable',
  property: smallSnapshots,
  servers: 3,
  maxRaftState: 1_000,
  minimum: { operations: 4 * ROUNDS },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    for (let version = 0; version < 2 * ROUNDS; version++) {
      const value = String(version % 2);
      const put = cluster.soon(clerk.put('x', value, version));
      // A clerk that has asked twice, because an answer was late, cannot know more than ErrMaybe.
      if ((await put) !== 'ErrMaybe') await expectAnswer(put, 'OK', 'nobody else writes');
      await expectFound(cluster.soon(clerk.get('x')), { value, version: version + 1 });
    }
    expectSizes(cluster);
    expectSmallSnapshots(cluster);
  },
});
