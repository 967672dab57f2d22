import { shardDeletion } from '../../shardkv/properties.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';

const KEYS = 60;
const VALUE_BYTES = 1_000;
/** Less than the values that move. */
const SLACK_BYTES = 10_000;
/** The last entries are applied in this time, and snapshots made, on every server. */
const REST_MS = 500;

export const deleteBasic = defineShardkv1Test({
  name: 'shardkv1/groups/delete-basic',
  title: 'delete: a group deletes the shards that have moved to another group',
  property: shardDeletion,
  groups: 2,
  maxRaftState: 1_000,
  minimum: { operations: 4 * KEYS },
  async run({ cluster, controller }) {
    const values = await cluster.putAll(KEYS, VALUE_BYTES);
    // Services may keep the last answer to every clerk: more clerks would mean larger snapshots.
    const clerk = cluster.newClerk();
    await cluster.expectAll(values, clerk);
    await cluster.elapse(REST_MS);
    const before = cluster.snapshotBytes;
    cluster.start(2);
    await cluster.changed(controller.join(2));
    // Both groups have reason to take new snapshots.
    for (let round = 0; round < 2; round++) await cluster.expectAll(values, clerk);
    await cluster.elapse(REST_MS);
    const after = cluster.snapshotBytes;
    if (after <= before + SLACK_BYTES) return;
    cluster.fail(shardDeletion, {
      message: 'a group keeps shards that it no longer owns',
      expected: `snapshots of at most ${before + SLACK_BYTES} bytes in both groups together: about as much as the one group had before half of its shards moved`,
      actual: `${after} bytes`,
    });
  },
});
