import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { atEveryStep } from '../every-step.ts';
import { loseController } from '../lost-controller.ts';
import { changesEnd } from '../properties.ts';
import { controllerLost } from '../step-faults.ts';

const KEYS = 60;
const TURNS = 5;

export const recoverCtrler = defineShardkv1Test({
  name: 'shardkv1/recovery/recover-ctrler',
  title: 'recover controller: a new one completes an interrupted configuration change',
  property: changesEnd,
  groups: 2,
  faults: ['controller partitioned permanently in the middle of a configuration change'],
  minimum: { operations: (1 + TURNS) * KEYS, faults: { isolate: TURNS, crash: 3 * TURNS } },
  async run({ cluster, controller }) {
    const values = await cluster.putAll(KEYS);
    cluster.start(2);
    let current = controller;
    for (let turn = 0; turn < TURNS; turn++) {
      current = (await loseController(cluster, current, { turn })).next;
      await cluster.expectAll(values);
    }
  },
  end: atEveryStep(controllerLost),
});
