import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Stage } from '../stage.ts';

/** A server of ZooKeeper, and the clients that are connected to it. */
export interface Place {
  server: SimNode;
  clients: readonly [SimNode, SimNode, SimNode];
}

/** The three servers with their clients. The leader comes first. */
export async function placesOf(stage: Stage): Promise<readonly [Place, Place, Place]> {
  const { servers, clients } = stage.system;
  const places = await Promise.all(
    servers.map(async (server, me) => {
      const state = await stage.call<{ isLeader: boolean }>(server, 'getState');
      const own = clients.filter((_, client) => client % servers.length === me);
      return { server, clients: own, isLeader: state?.isLeader === true };
    }),
  );
  places.sort((a, b) => Number(b.isLeader) - Number(a.isLeader));
  for (const [i, { server }] of places.entries()) stage.name({ [i === 0 ? 'leader' : `follower ${i}`]: server });
  return places as unknown as readonly [Place, Place, Place];
}

/** The data of a znode as a client reads it. */
export async function dataOf(stage: Stage, client: SimNode, path: string): Promise<string> {
  return (await stage.call<{ data: string }>(client, 'getData', path))?.data ?? 'nothing';
}

/** Leaves a client one server to which it can connect. */
export function leaveOne({ faults, system }: Stage, client: SimNode, left: SimNode): void {
  const others = system.servers.filter((server) => server !== left).map(({ id }) => id);
  faults.inject({ kind: 'cut', from: [client.id], to: others, isCut: true });
}
