import { known } from '../../../base/assert.ts';
import { background } from '../../lab-test/background.ts';
import { within } from '../../lab-test/within.ts';
import { unaffectedShards } from '../../shardkv/properties.ts';
import { keysOf } from '../cluster.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';

const KEYS = 60;
const GETS_MS = 2_000;

export const progressShutdown = defineShardkv1Test({
  name: 'shardkv1/groups/progress-shutdown',
  title: 'running groups make progress while others are down',
  property: unaffectedShards,
  groups: 5,
  faults: ['two of five groups down'],
  minimum: { operations: KEYS, faults: { crash: 6 } },
  async run({ cluster, controller }) {
    const values = await cluster.putAll(KEYS);
    cluster.start(2, 3, 4, 5);
    const config = await cluster.changed(controller.join(2, 3, 4, 5));
    for (const gid of [2, 3]) cluster.group(gid).crashAll();
    const served = new Map(
      [4, 5]
        .flatMap((gid) => keysOf(values, config, gid))
        .map((key) => [key, known(values.get(key), `value of ${key}`)]),
    );
    const gets = background(cluster.expectAll(served).then(() => 'done'));
    if ((await within(cluster.world, GETS_MS, gets)) !== undefined) return;
    cluster.fail(unaffectedShards, {
      message: 'gets at running groups wait for groups that are down',
      expected: `${served.size} gets within ${GETS_MS / 1000} s`,
      actual: 'some have not returned',
    });
  },
});
