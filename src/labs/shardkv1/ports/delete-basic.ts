import { definePort } from '../../lab-test/define-port.ts';
import { shardDeletion } from '../../shardkv/properties.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { deleteBasic } from '../groups/delete-basic.ts';
import { KEYS, ShardTester } from './shard-tester.ts';

const VALUE_BYTES = 1_000;
/**
 * The reads must fill each group's log until its next snapshot. The original has five, but our `labgob` gives registered
 * types shorter names, so the entry of a get has about two thirds of its size there.
 */
const READS = 10;
const SLACK_BYTES = 10_000;

export const deleteBasicPort = definePort(defineShardkv1Test, deleteBasic, {
  groups: 2,
  maxRaftState: 10_000,
  minimum: { operations: (1 + READS) * KEYS },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster, VALUE_BYTES);
    const before = cluster.snapshotBytes;
    await tester.join(controller, 2);
    for (let read = 0; read < READS; read++) await tester.expectValues();
    const after = cluster.snapshotBytes;
    if (after <= before + SLACK_BYTES) return;
    cluster.fail(shardDeletion, {
      message: 'a group keeps shards that it no longer owns',
      expected: `snapshots of at most ${before + SLACK_BYTES} bytes in both groups together: about as much as the one group had before half of its shards moved`,
      actual: `${after} bytes`,
    });
  },
});
