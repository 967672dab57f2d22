import { background } from '../../lab-test/background.ts';
import { appendToOwnKey, ClientLoad } from '../client-load.ts';
import { defineShardKvTest } from '../define-shardkv-test.ts';
import { KnownKeys } from '../known-keys.ts';
import { shardProgress } from '../properties.ts';

const CLIENTS = 4;
const KEYS = 10;

export const controllerFaults = defineShardKvTest({
  name: 'shardkv/controller-faults',
  title: 'shards migrate despite crashes, partitions and restarts of the controller',
  property: shardProgress,
  hint: 'the clerk that a group or a client uses to query the controller does not try all of the controller’s servers in turn',
  maxRaftState: 1000,
  isExtra: true,
  faults: [
    'each server of the controller down in turn',
    'the controller’s leader partitioned away',
    'controller restarted',
  ],
  minimum: { operations: 100, faults: { crash: 6, restart: 6, isolate: 1 } },
  async run({ cluster }) {
    const { ctrlers } = cluster;
    await cluster.join(100);
    const load = new ClientLoad(cluster, { clients: CLIENTS, pauseMs: 40 }, appendToOwnKey);

    // Two servers of the controller are enough. Nobody may depend on the third, whichever it is.
    const known = new KnownKeys(cluster, KEYS);
    for (const [round, down] of ctrlers.servers.entries()) {
      ctrlers.crash(down);
      if (round === 1) await cluster.leave(101);
      else await cluster.join(round === 0 ? 101 : 102);
      await known.put(5);
      ctrlers.restart(down);
    }
    await cluster.join(101);

    // Groups, clients and the administrator still reach the old leader. Its answer may have to wait until it can talk
    // to the others.
    await cluster.leave(100);
    ctrlers.disconnect(await ctrlers.currentLeader());
    const change = background(cluster.leave(102));
    await cluster.elapse(1_500);
    ctrlers.heal();
    await change;
    await cluster.join(100);

    await cluster.leave(101);
    ctrlers.crashAll();
    await cluster.elapse(500);
    ctrlers.restartAll();
    await cluster.join(101, 102);
    await cluster.migrate();
    await load.stop();
    await cluster.readAll();
  },
});
