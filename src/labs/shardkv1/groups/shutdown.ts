import { durableWrites } from '../../key-value/properties.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';

const KEYS = 60;

export const shutdown = defineShardkv1Test({
  name: 'shardkv1/groups/shutdown',
  title: 'shutdown: data survives a crash and restart of all groups',
  property: durableWrites,
  groups: 3,
  faults: ['all groups crashed and restarted'],
  minimum: { operations: 2 * KEYS, faults: { crash: 9, restart: 9 } },
  async run({ cluster, controller }) {
    const values = await cluster.putAll(KEYS);
    cluster.start(2, 3);
    await cluster.changed(controller.join(2, 3));
    const groups = [...cluster.groups.values()];
    for (const group of groups) group.crashAll();
    for (const group of groups) group.restartAll();
    await cluster.expectAll(values);
  },
});
