import { background } from '../../lab-test/background.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { atEveryStep } from '../every-step.ts';
import { changesEnd } from '../properties.ts';
import { controllerComesBack } from '../step-faults.ts';

const KEYS = 60;
const LATE_STEPS_MS = 2_000;

export const partitionControllerJoin = defineShardkv1Test({
  name: 'shardkv1/concurrent/partition-controller-join',
  title: 'partition controller in join: a new controller completes the join',
  property: changesEnd,
  groups: 2,
  faults: [
    'controller partitioned while the joining group is down, and reconnected after another controller has finished the change',
  ],
  minimum: { operations: 2 * KEYS, faults: { isolate: 1, reconnect: 1, crash: 3 } },
  async run({ cluster, controller }) {
    const values = await cluster.putAll(KEYS);
    cluster.start(2);
    cluster.group(2).crashAll();
    void background(controller.join(2));
    await cluster.untilAsked(controller, 2);
    const comeBack = cluster.cutOff(controller);
    cluster.group(2).restartAll();

    const next = cluster.newController();
    await cluster.changed(next.initController());
    const config = { num: 2, groups: { 1: [], 2: [] } };
    await cluster.expectConfig(next, config);
    comeBack();
    await cluster.elapse(LATE_STEPS_MS);
    await cluster.expectConfig(next, config);
    await cluster.expectAll(values);
  },
  end: atEveryStep(controllerComesBack),
});
