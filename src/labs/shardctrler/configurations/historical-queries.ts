import { defineShardCtrlerTest } from '../define-shardctrler-test.ts';
import { testBasicUpTo } from '../originals/test-basic.ts';
import { immutableHistory } from '../properties.ts';

export const historicalQueries = defineShardCtrlerTest({
  name: 'shardctrler/historical-queries',
  title: 'Historical queries (TestBasic): old configurations never change',
  property: immutableHistory,
  faults: ['each server down in turn', 'all servers restarted'],
  minimum: { configs: 5, faults: { crash: 6, restart: 6 } },
  original: () => testBasicUpTo('history'),
  async run({ cluster, admin }) {
    await admin.join({ 1: ['x', 'y', 'z'] });
    await admin.join({ 2: ['a', 'b', 'c'] });
    await admin.leave(1);
    await admin.leave(2);

    for (const server of cluster.servers) {
      cluster.crash(server);
      await admin.reread(immutableHistory, `while ${server.spec.name} is down`);
      cluster.restart(server);
    }

    cluster.crashAll();
    await cluster.elapse(1_000);
    cluster.restartAll();
    await admin.reread(immutableHistory, 'after a restart of all servers');
    await admin.join({ 3: ['j', 'k', 'l'] });
    await admin.reread(immutableHistory, 'after one more join');
    await admin.askBeyond();
  },
});
