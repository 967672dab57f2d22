import { unaffectedShards } from '../../../contract/sharding.ts';
import type { PointRun } from '../../../testkit/fault-points/point-run.ts';
import type { SmallWorkload } from '../../../testkit/fault-points/small-workload.ts';
import { StoreClients } from '../../../testkit/fault-points/store-clients.ts';
import { PropertyViolated } from '../../../testkit/lab-test/failure.ts';
import { awaitAnswer } from '../../../testkit/servers/await-answer.ts';
import { Changes } from './changes.ts';

/** A controller stalls with one shard frozen, and a clerk uses two other shards of that group. */
export function stalledMove(run: PointRun): SmallWorkload {
  const changes = new Changes(run);
  const clients = new StoreClients(changes.store, run);
  const waits = (withinMs: number) => new PropertyViolated(unaffectedShards, changes.cluster.waitingClerk(withinMs));
  return {
    ...clients.workload,
    async setUp() {
      await clients.open();
      await clients.writeAll();
      const finishMove = await changes.beginMove(clients.key);
      for (const key of clients.otherKeys) await awaitAnswer(run.world, clients.write(key), waits);
      await finishMove();
    },
    act: () => changes.cluster.sleep(0),
  };
}
