import { FIRST_GID } from '../configs.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { configChanges } from '../properties.ts';

export const initQuery = defineShardkv1Test({
  name: 'shardkv1/groups/init-query',
  title: 'Init and Query: a new controller reads the stored initial configuration',
  property: configChanges,
  groups: 1,
  minimum: { operations: 0 },
  async run({ cluster }) {
    // Another controller finds what the first one has stored.
    const { num, shards, groups } = await cluster.changed(cluster.newController().query());
    const names = groups[FIRST_GID] ?? [];
    if (num === 1 && shards.every((gid) => gid === FIRST_GID) && names.length === cluster.servers.length) return;
    cluster.fail(configChanges, {
      message: 'a query did not return the initial configuration that the controller had stored',
      expected: `number 1, with all shards at group ${FIRST_GID} and its ${cluster.servers.length} servers`,
      actual: `number ${num}, with the shards at ${shards.join(', ')}, and servers ${names.join(', ')}`,
    });
  },
});
