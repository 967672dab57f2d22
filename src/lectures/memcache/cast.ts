import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Stage } from '../stage.ts';

/** Nodes of the primary region: two web servers, and the database and the cache server of the key `k`. */
type Cast = Record<'one' | 'two' | 'database' | 'cache', SimNode>;

/** Stores v1 under `k`. No cache has the key. */
export async function storeV1(stage: Stage): Promise<Cast> {
  const [one, two] = stage.clientsAt('us-east') as [SimNode, SimNode];
  await stage.write(one, 'k', 'v1');
  await stage.sleep(500);
  const [database, cache] = [stage.node('us-east database 0'), stage.node('us-east cluster 0 cache 0')];
  nameParties(stage);
  stage.begin();
  return { one, two, database, cache };
}

export async function valueOfK(stage: Stage, client: SimNode): Promise<string | null | undefined> {
  return (await stage.read(client, 'k')).k;
}

/** The number of queries that the databases of the primary region have answered. */
export async function queriesOf(stage: Stage): Promise<number> {
  const [first, second] = [stage.node('us-east database 0'), stage.node('us-east database 1')];
  return ((await stage.call<number>(first, 'queries')) ?? 0) + ((await stage.call<number>(second, 'queries')) ?? 0);
}

/** The gets and sets that each cache server of the primary region has answered. */
export async function countersOf(stage: Stage): Promise<{ gets: number; values: number }[]> {
  const caches = stage.system.servers.filter(({ spec }) => spec.program === 'cache' && spec.name.startsWith('us-east'));
  const counters = await Promise.all(
    caches.map((cache) => stage.call<{ gets: number; values: number }>(cache, 'counters')),
  );
  return counters.map((each) => each ?? { gets: 0, values: 0 });
}

/** Names the first two web servers of the primary region, and the servers there. A cluster's caches share a lane. */
export function nameParties(stage: Stage): void {
  const [C1, C2] = stage.clientsAt('us-east') as [SimNode, SimNode];
  const all = (kind: string) => stage.system.servers.filter(({ spec }) => spec.name.startsWith(`us-east ${kind}`));
  const clusters =
    all('cluster 1').length === 0
      ? { cache: all('cluster 0') }
      : { 'cluster 1': all('cluster 0'), 'cluster 2': all('cluster 1') };
  stage.name({ C1, ...clusters, Gutter: all('gutter'), DB: all('database'), C2 });
}

/** Names the parties of a write from Europe, in the place of those of the primary region. */
export function nameEurope(stage: Stage): [c1: SimNode, c2: SimNode] {
  const [C1, C2] = stage.clientsAt('eu') as [SimNode, SimNode];
  stage.names.clear();
  stage.name({
    C1,
    C2,
    cache: stage.node('eu cluster 0 cache 0'),
    'local DB': stage.node('eu database 0'),
    'primary DB': stage.node('us-east database 0'),
  });
  return [C1, C2];
}
