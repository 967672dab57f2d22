import { definePort } from '../../lab-test/define-port.ts';
import type { Shardkv1Cluster } from '../cluster.ts';
import { FIRST_GID } from '../configs.ts';
import type { Controller } from '../controller.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { initQuery } from '../groups/init-query.ts';
import { configChanges } from '../properties.ts';

export const initQueryPort = definePort(defineShardkv1Test, initQuery, {
  groups: 0,
  minimum: { operations: 0 },
  run: ({ cluster, controller }) => expectFirstConfig(cluster, controller),
  end(cluster, ending) {
    ending.stage('another controller reads the initial configuration');
    return expectFirstConfig(cluster, cluster.newController());
  },
});

async function expectFirstConfig(cluster: Shardkv1Cluster, controller: Controller): Promise<void> {
  const { num, shards, groups } = await cluster.changed(controller.query());
  const gids = Object.keys(groups).join(', ');
  if (num === 1 && shards.every((gid) => gid === FIRST_GID) && gids === String(FIRST_GID)) return;
  cluster.fail(configChanges, {
    message: 'a query did not return the initial configuration that the controller had stored',
    expected: `number 1, with all shards at its only group, ${FIRST_GID}`,
    actual: `number ${num}, with the shards at ${shards.join(', ')}, and ${gids === '' ? 'no groups' : `the groups ${gids}`}`,
  });
}
