import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { leaderElection } from '../../servers/properties.ts';
import { defineShardCtrlerTest } from '../define-shardctrler-test.ts';
import { testMultiUpTo } from '../originals/test-multi.ts';
import { replicaAgreement } from '../properties.ts';

const ELECTION_MS = 10_000;

export const sameConfigOnServers = defineShardCtrlerTest({
  name: 'shardctrler/same-config-on-servers',
  title: 'Check Same config on servers (TestMulti): all replicas return the same one',
  property: replicaAgreement,
  faults: ['servers crashed so that each becomes leader in turn'],
  minimum: { configs: 7, faults: { crash: 6, restart: 6 } },
  original: () => testMultiUpTo('sameConfig'),
  async run({ cluster, admin }) {
    // The gids are in no order, so that a replica that depends on the order of its own map shows.
    await admin.join({ 7: ['g'], 3: ['c'], 9: ['i'], 1: ['a'] });
    await admin.join({ 8: ['h'], 2: ['b'], 6: ['f'] });
    await admin.leave(9, 1, 3);
    await admin.join({ 12: ['l'], 5: ['e'], 11: ['k'] });

    for (const [i, server] of cluster.servers.entries()) {
      const [first, second] = cluster.others(server) as [SimNode, SimNode];
      // Only this server of the two that run at the end has the last change, so only it can be elected.
      cluster.crash(first);
      await admin.reread(replicaAgreement, `while ${first.spec.name} is down`);
      await admin.join({ [20 + i]: ['x'] });
      cluster.crash(second);
      cluster.restart(first);
      await cluster.until(leaderElection, `${server.spec.name} leads`, () => cluster.leader === server, ELECTION_MS);
      await admin.reread(replicaAgreement, `on ${server.spec.name}`);
      cluster.restart(second);
    }
  },
});
