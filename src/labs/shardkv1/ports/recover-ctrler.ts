import { definePort } from '../../lab-test/define-port.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { atEveryStep } from '../every-step.ts';
import { recoverCtrler } from '../recovery/recover-ctrler.ts';
import { controllerLost } from '../step-faults.ts';
import { GROUPS_PER_TURN, partitionController } from './partition-controller.ts';
import { KEYS, ShardTester } from './shard-tester.ts';

const TURNS = 5;

export const recoverCtrlerPort = definePort(defineShardkv1Test, recoverCtrler, {
  groups: 1 + TURNS * GROUPS_PER_TURN,
  minimum: { operations: (1 + TURNS) * KEYS, faults: { isolate: TURNS, crash: 3 * TURNS } },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster);
    for (let turn = 0; turn < TURNS; turn++) await partitionController(tester, { first: controller, comesBack: false });
  },
  end: atEveryStep(controllerLost),
});
