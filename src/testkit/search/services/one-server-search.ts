import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { OneServer } from '../../key-value/one-server.ts';
import type { Draws } from '../draws.ts';
import { Nemesis, type NemesisOptions } from '../nemesis.ts';
import { ClientPool, type Workload } from './client-pool.ts';
import { disturb, drawLosses, type ReplicatedLoad } from './rounds.ts';

export interface OneServerSearch<Client> {
  workload: Workload<Client>;
  clients: number;
  /** The faults that the lab allows. The server keeps nothing on a disk, so it never crashes. */
  faults: Pick<NemesisOptions, 'duplicates' | 'disturbsNetwork' | 'ownFaults'>;
  /** Reads the state of the server. @throws PropertyViolated when that, or the history, is wrong. */
  verify(client: Client): Promise<void>;
}

/** Plays rounds of faults on a server on one machine. After each round all calls must return. */
export function searchOneServer<Client extends { readonly node: SimNode }>(
  cluster: OneServer,
  draws: Draws,
  { workload, clients, faults, verify }: OneServerSearch<Client>,
): Promise<void> {
  const { random } = draws;
  const servers = [cluster.server];
  const pool = new ClientPool(cluster, workload, { size: clients, servers, serves: () => true });
  const nemesis = new Nemesis(cluster, { servers: () => servers, clients: () => pool.nodes, ...faults });
  const work: ReplicatedLoad['work'] = (trigger) => pool.burst(trigger);
  const play = async () => {
    for (let rounds = random.int(1, 3); rounds > 0; rounds--) {
      drawLosses(cluster, draws, pool.nodes, servers);
      await disturb(cluster, nemesis, { load: { work }, events: random.pick([60, 150, 400]) });
      await nemesis.heal();
      pool.rest();
      await cluster.soon(pool.calls.returned());
      await cluster.soon(pool.with(verify));
    }
  };
  return pool.calls.during(play());
}
