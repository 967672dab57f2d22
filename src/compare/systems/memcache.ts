import { known } from '../../base/assert.ts';
import { type Machine, SERVER } from '../../harness/machine/machine.ts';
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
      const ids = (first: number, count: number) => Array.from({ length: count }, (_, i) => first + i);
      const perRegion = SERVERS + clusters * size + gutter + regionalPool;
      const regions = sites.map((site, region) => {
        const first = deployment.nextId + region * perRegion;
        const [gutterAt, poolAt] = [first + SERVERS + clusters * size, first + perRegion - regionalPool];
        return {
          site,
          databases: ids(first, SERVERS),
          clusters: ids(0, clusters).map((cluster) => ids(first + SERVERS + cluster * size, size)),
          gutter: ids(gutterAt, gutter),
          regionalPool: ids(poolAt, regionalPool),
        };
      });
      const isCold = (cluster: number) => coldCluster === 1 && cluster === clusters - 1;
      const [primary] = regions as [(typeof regions)[0]];
      const servers = regions.flatMap((region) => {
        const { site, databases, regionalPool: pool } = region;
        const groups = [...region.clusters, ...(pool.length > 0 ? [pool] : [])];
        const addCache = (name: string, options: { expiryMs: number | null; holdOffMs: number }) =>
          deployment.add({ name: `${site} ${name}`, program: 'cache', site, machine: CACHE, options });
        const usual = { expiryMs: null, holdOffMs: 0 };
        return [
          ...databases.map((_, shard) =>
            deployment.add({
              ...{ name: `${site} database ${shard}`, program: 'database', site, machine: DATABASE },
              options: {
                replicas: region === primary ? regions.slice(1).map((other) => other.databases[shard]) : [],
                caches: groups,
              },
            }),
          ),
          ...region.clusters.flatMap((cluster, number) =>
            cluster.map((_, i) =>
              addCache(`cluster ${number} cache ${i}`, isCold(number) ? { ...usual, holdOffMs: HOLD_OFF_MS } : usual),
            ),
          ),
          ...region.gutter.map((_, i) => addCache(`gutter ${i}`, { ...usual, expiryMs: GUTTER_EXPIRY_MS })),
          ...pool.map((_, i) => addCache(`regional pool ${i}`, usual)),
        ];
      });
      const webServers = ids(0, clients).map((client) => {
        const { site, ...region } = known(regions[client % sites.length], 'region');
        const cluster = Math.floor(client / sites.length) % clusters;
        return deployment.add({
          ...{ name: `client ${client}`, program: 'client', site },
          options: {
            ...region,
            cluster: region.clusters[cluster],
            warmCluster: isCold(cluster) ? region.clusters[0] : [],
            primary: primary.databases,
          },
        });
      });
      return {
        servers,
        clients: webServers,
        perform: (client, request) => deployment.request(client, request),
        roles: { database: () => known(servers[0], 'database'), cache: () => known(servers[SERVERS], 'cache') },
        warmUpMs: 0,
      };
    },
  };
}

export const memcache = memcacheWith({});
