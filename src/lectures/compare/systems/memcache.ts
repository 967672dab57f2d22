import { known } from '../../../base/assert.ts';
import { type Machine, SERVER } from '../../../harness/machine/machine.ts';
import type { System } from '../system.ts';

/** Number of cache servers of a cluster, and of shards of a region's database. */
const SERVERS = 2;
/** Time in which a cold cluster ignores values after a delete, ms (paper, section 4.3). */
const HOLD_OFF_MS = 2_000;
/** Time after which Gutter drops a value, ms. Nobody tells Gutter of changes. */
const GUTTER_EXPIRY_MS = 1_000;

/** Lecture 16: a million gets per second for memcached, a hundred thousand simple queries for MySQL. */
const CACHE: Machine = { ...SERVER, cpuMsPerStep: 0.001 };
const DATABASE: Machine = { ...SERVER, cpuMsPerStep: 0.01 };

interface Settings {
  /** Number of clusters of a region. Each one may have every key. */
  clusters?: number;
  /** 1: the last cluster of every region is new and empty, and gets its values from the first one. */
  coldCluster?: number;
  /** Number of servers of a region that replace failed ones. */
  gutter?: number;
  /** Number of cache servers that the clusters of a region share. */
  regionalPool?: number;
}

/** Memcache at Facebook. Every site is a region, and the first one is the primary region. */
export function memcacheWith({ clusters = 1, coldCluster = 0, gutter = 1, regionalPool = 1 }: Settings): System {
  return {
    id: 'memcache',
    title: 'memcached in front of databases',
    claims: ['read-your-writes', 'settles'],
    // A cache that crashes loses the marks by which clients of other regions see their own writes.
    tolerates: ['partition', 'delivery'],
    steps: ['read', 'write'],
    severalSteps: 'reads',
    settings: { clusters, coldCluster, gutter, regionalPool },
    mayBeZero: ['coldCluster', 'gutter', 'regionalPool'],
    with: memcacheWith,
    programs: { module: 'memcache' },
    sizes: { of: 'cache servers per cluster', usual: SERVERS, all: [1, 2, 4, 8] },
    deploy(deployment, clients, size = SERVERS) {
      const { sites } = deployment;
      const perRegion = SERVERS + clusters * size + gutter + regionalPool;
      const regions = sites.map((_, place) => {
        const ids = (count: number, skipped: number) => deployment.nextIds(count, place * perRegion + skipped);
        return {
          databases: ids(SERVERS, 0),
          clusters: Array.from({ length: clusters }, (_, cluster) => ids(size, SERVERS + cluster * size)),
          gutter: ids(gutter, SERVERS + clusters * size),
          regionalPool: ids(regionalPool, perRegion - regionalPool),
        };
      });
      const isCold = (cluster: number) => coldCluster === 1 && cluster === clusters - 1;
      const primary = known(regions[0], 'primary region');
      const servers = regions.flatMap((region, place) => {
        const { databases, regionalPool: pool } = region;
        const caches = [...region.clusters, ...(pool.length > 0 ? [pool] : [])];
        const addCache = (name: string, changes?: { expiryMs?: number; holdOffMs?: number }) =>
          deployment.add(
            `${sites[place]} ${name}`,
            'cache',
            { expiryMs: null, holdOffMs: 0, ...changes },
            place,
            CACHE,
          );
        return [
          ...databases.map((_, shard) => {
            const replicas = region === primary ? regions.slice(1).map((other) => other.databases[shard]) : [];
            return deployment.add(
              `${sites[place]} database ${shard}`,
              'database',
              { replicas, caches },
              place,
              DATABASE,
            );
          }),
          ...region.clusters.flatMap((cluster, number) =>
            cluster.map((_, i) =>
              addCache(`cluster ${number} cache ${i}`, { holdOffMs: isCold(number) ? HOLD_OFF_MS : 0 }),
            ),
          ),
          ...region.gutter.map((_, i) => addCache(`gutter ${i}`, { expiryMs: GUTTER_EXPIRY_MS })),
          ...pool.map((_, i) => addCache(`regional pool ${i}`)),
        ];
      });
      const webServers = deployment.addClients(clients, (client) => {
        const region = known(regions[client % sites.length], 'region');
        const cluster = Math.floor(client / sites.length) % clusters;
        const warmCluster = isCold(cluster) ? region.clusters[0] : [];
        return { ...region, cluster: region.clusters[cluster], warmCluster, primary: primary.databases };
      });
      return {
        servers,
        clients: webServers,
        roles: { database: () => known(servers[0], 'database'), cache: () => known(servers[SERVERS], 'cache') },
      };
    },
  };
}

export const memcache = memcacheWith({});
