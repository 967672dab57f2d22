import { key2shard } from '../../../sdk/shardkv1.ts';
import { definePort } from '../../lab-test/define-port.ts';
import type { Ending } from '../../lab-test/ending.ts';
import type { LabTest } from '../../lab-test/lab-test.ts';
import type { Shardkv1Cluster } from '../cluster.ts';
import { type ConcurrentClerksOptions, concurrentClerksTest, workOnAllShards } from '../concurrent-clerks-test.ts';
import { firstConfig, nextConfig } from '../configs.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { joinAndLeave } from '../many-groups-test.ts';
import { KEY, raceOnOneKey } from './one-key-clients.ts';
import { ShardTester } from './shard-tester.ts';

const JOINING = 8;
const WORK_MS = 20_000;
const FINAL_JOINING = 4;

/** Clients write one key while eight groups join and leave (Go: `concurrentClerk`). */
export function concurrentClerksPort(options: ConcurrentClerksOptions): LabTest {
  const { clients, isUnreliable = false } = options;
  return definePort(defineShardkv1Test, concurrentClerksTest(options), {
    isUnreliable,
    groups: 1 + JOINING + FINAL_JOINING,
    faults: ['groups shut down when they have left'],
    minimum: { operations: 2 * clients },
    run: ({ cluster, controller }) =>
      raceOnOneKey(cluster, { clients, forMs: WORK_MS }, async (racing) => {
        const tester = new ShardTester(cluster);
        const gids = Array.from({ length: JOINING }, () => tester.newGid());
        let config = firstConfig([]);
        for (const [turn, gid] of [...gids, ...gids].entries()) {
          const isJoining = turn < JOINING;
          const { [gid]: _, ...others } = config.groups;
          const next = nextConfig(config, isJoining ? { ...others, [gid]: [] } : others);
          const change = isJoining ? tester.join(controller, gid) : tester.leave(controller, gid);
          const movesKey = next.shards[key2shard(KEY)] !== config.shards[key2shard(KEY)];
          await (movesKey ? racing.hurryDuring(change) : change);
          config = next;
        }
      }),
    end: (cluster, ending) => end(cluster, ending, options),
  });
}

function end(cluster: Shardkv1Cluster, ending: Ending, options: ConcurrentClerksOptions): Promise<void> {
  ending.stage(`clients write keys of all shards while ${FINAL_JOINING} more groups join and leave`);
  if (options.isUnreliable) {
    cluster.faults.inject({ kind: 'network-mode', isReliable: false, isReorderingReplies: false });
  }
  const gids = cluster.gids.slice(-FINAL_JOINING);
  return workOnAllShards(cluster, options.clients, () => joinAndLeave(cluster, cluster.newController(), gids));
}
