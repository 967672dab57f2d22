import { definePort } from '../../lab-test/define-port.ts';
import type { Ending } from '../../lab-test/ending.ts';
import type { LabTest } from '../../lab-test/lab-test.ts';
import type { Shardkv1Cluster } from '../cluster.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { loseControllers, type PartitionRecoveryOptions, partitionRecoveryTest } from '../partition-recovery-test.ts';
import { raceOnOneKey } from './one-key-clients.ts';
import { GROUPS_PER_TURN, leaveOnlyFirstGroup, partitionController } from './partition-controller.ts';
import { KEYS, ShardTester, spreadValues } from './shard-tester.ts';

const CLIENTS = 5;
const WORK_MS = 60_000;
/** In one a group joins, in the other it leaves. */
const FINAL_TURNS = 2;

/** Controllers are cut off in a change, and come back when another one has finished it (Go: `partitionRecovery5C`). */
export function partitionRecoveryPort(options: PartitionRecoveryOptions): LabTest {
  const { turns, isUnreliable = false, hasClerks = false } = options;
  return definePort(defineShardkv1Test, partitionRecoveryTest(options), {
    isUnreliable,
    groups: 2 + turns * GROUPS_PER_TURN,
    minimum: {
      operations: hasClerks ? 2 * CLIENTS : (1 + turns) * KEYS,
      faults: { isolate: turns, reconnect: turns, crash: 3 * turns },
    },
    async run({ cluster, controller }) {
      const tester = hasClerks ? new ShardTester(cluster) : await ShardTester.withValues(cluster);
      const play = async (around = (moment: Promise<void>) => moment) => {
        for (let turn = 0; turn < turns; turn++) {
          await partitionController(tester, { first: controller, comesBack: true, around });
        }
      };
      if (!hasClerks) return play();
      const race = { clients: CLIENTS, forMs: WORK_MS };
      await raceOnOneKey(cluster, race, (clients) => play((moment) => clients.hurryDuring(moment)));
    },
    settle: leaveOnlyFirstGroup,
    end: (cluster, ending) => end(cluster, ending, options),
  });
}

function end(cluster: Shardkv1Cluster, ending: Ending, options: PartitionRecoveryOptions): Promise<void> {
  const { isUnreliable = false, hasClerks = false } = options;
  ending.stage('two more controllers are cut off, and have 2 s for their late steps when they are back');
  if (isUnreliable) cluster.faults.inject({ kind: 'network-mode', isReliable: false, isReorderingReplies: false });
  return loseControllers(cluster, {
    controller: cluster.newController(),
    values: hasClerks ? new Map() : spreadValues(),
    gid: Math.max(...cluster.gids),
    turns: FINAL_TURNS,
    hasClerks,
  });
}
