import { definePort } from '../../lab-test/define-port.ts';
import type { LabTest } from '../../lab-test/lab-test.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { manyJoinLeaveTest } from '../many-groups-test.ts';
import { KEYS, ShardTester } from './shard-tester.ts';

const JOINING = 8;

/** Eight groups join, one of them is down for a while, and they leave (Go: `joinLeave5A`). */
export function manyJoinLeavePort(options: { name: string; title: string; isUnreliable?: boolean }): LabTest {
  return definePort(defineShardkv1Test, manyJoinLeaveTest(options), {
    isUnreliable: options.isUnreliable ?? false,
    groups: 1 + JOINING,
    faults: ['one group down for a while', 'groups shut down when they have left'],
    minimum: { operations: 3 * KEYS },
    async run({ cluster, controller }) {
      const tester = await ShardTester.withValues(cluster);
      const gids = await tester.joinNew(controller, JOINING);
      await tester.expectSharded(2);
      await tester.expectValues();
      await tester.leaveAll(controller, gids);
      await tester.expectValues();
    },
  });
}
