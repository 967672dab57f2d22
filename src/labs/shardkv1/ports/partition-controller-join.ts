import { background } from '../../lab-test/background.ts';
import { asFurtherCheck, definePort } from '../../lab-test/define-port.ts';
import { usualCauses } from '../../lab-test/failure.ts';
import { partitionControllerJoin } from '../concurrent/partition-controller-join.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { atEveryStep } from '../every-step.ts';
import { changesEnd, configChanges } from '../properties.ts';
import { controllerComesBack } from '../step-faults.ts';
import { isMember, KEYS, ShardTester } from './shard-tester.ts';

const PAUSE_MS = 1_000;

export const partitionControllerJoinPort = definePort(defineShardkv1Test, partitionControllerJoin, {
  groups: 2,
  minimum: { operations: 2 * KEYS, faults: { isolate: 1, reconnect: 1, crash: 3 } },
  async run({ cluster }) {
    const tester = await ShardTester.withValues(cluster);
    const controller = cluster.newController();
    await tester.wait(controller.initController());
    cluster.start(2);
    cluster.group(2).crashAll();
    const joining = background(controller.join(2));
    await cluster.elapse(PAUSE_MS);
    const reconnect = cluster.cutOff(controller);
    await cluster.elapse(PAUSE_MS);
    cluster.group(2).restartAll();

    const successor = cluster.newController();
    await tester.wait(successor.initController());
    const config = await tester.wait(successor.query());
    if (!isMember(config, 2)) {
      cluster.fail(configChanges, {
        message: 'a new controller did not finish the change of a controller that was cut off',
        expected: 'after initController(), a configuration in which group 2 has joined',
        actual: `configuration ${config.num}, with the groups ${Object.keys(config.groups).join(', ')}`,
        hint: usualCauses(changesEnd.hint),
      });
    }
    reconnect();
    await tester.wait(joining);
    await cluster.elapse(PAUSE_MS);
    await tester.expectValues();
    await asFurtherCheck(cluster.world, cluster.expectConfig(successor, { num: 2, groups: config.groups }));
  },
  end: atEveryStep(controllerComesBack),
});
