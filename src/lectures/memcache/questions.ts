import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { memcache, memcacheWith } from '../compare/systems/memcache.ts';
import { threeRegions } from '../compare/topology.ts';
import { askedAbout, inFile } from '../question.ts';
import { countersOf, nameEurope, nameParties, queriesOf, storeV1, valueOfK } from './cast.ts';

export const MEMCACHE_QUESTIONS = askedAbout(memcache, threeRegions, {
  'stale-set': {
    question:
      'k is not in the cache. C1 misses, and reads v1 from the database. C2 writes v2, and deletes k from the cache. Only now does C1 set k to v1. What do others read from then on?',
    async play(stage) {
      const { one, two, database } = await storeV1(stage);
      stage.delay(database, one, 50);
      const slow = valueOfK(stage, one);
      await stage.sleep(10);
      await stage.write(two, 'k', 'v2');
      await slow;
      await stage.sleep(1_000);
      return `they read ${await valueOfK(stage, two)}`;
    },
    answer: 'they read v2',
    plantedBug: 'MC01',
    anomaly: 'they read v1',
    decidedBy: ['ignored', 'set(k, v1)'],
  },

  'stale-set-elsewhere': {
    question:
      'C1, in cluster 1, misses k and reads v1 from the database. C2 writes v2, but deletes k only in its own cluster 2. Only now does C1 set k to v1. What is read in cluster 1 from then on?',
    system: memcacheWith({ clusters: 2 }),
    async play(stage) {
      const { one, two, database } = await storeV1(stage);
      stage.delay(database, one, 50);
      const slow = valueOfK(stage, one);
      await stage.sleep(10);
      await stage.write(two, 'k', 'v2');
      await slow;
      return `C1 reads ${await valueOfK(stage, one)}`;
    },
    answer: 'C1 reads v2',
    plantedBug: 'MC02',
    anomaly: 'C1 reads v1',
    decidedBy: ['DB → cluster 1: invalidate', 'set(k, v1)'],
  },

  'cold-cluster': {
    question:
      'Cluster 2 is new, and copies values from cluster 1, which has k = v1. C2, in cluster 2, writes v2, and reads k before cluster 1 has heard of that. What does C2 read, and what three seconds later?',
    system: memcacheWith({ clusters: 2, coldCluster: 1 }),
    async play(stage) {
      const { one, two, database, cache } = await storeV1(stage);
      await valueOfK(stage, one);
      stage.begin();
      stage.delay(database, cache, 500);
      await stage.write(two, 'k', 'v2');
      const first = await valueOfK(stage, two);
      await stage.sleep(3_000);
      return `C2 reads ${first}, and then ${await valueOfK(stage, two)}`;
    },
    answer: 'C2 reads v2, and then v2',
    rule: 'after a delete, a cold cluster ignores set()s for two seconds (lecture 16, race 2)',
    bug: 'A cold cluster takes values at any time.',
    patches: inFile('memcache/cache-server.ts', { remove: ' || nowMs < entry.ignoresUntilMs' }),
    anomaly: 'C2 reads v1, and then v1',
    decidedBy: ['ignored', 'set(k, v1)'],
  },

  'remote-write': {
    question:
      'k is v1. C1 in Europe writes v2 to the primary region, in America, and reads k. The write has not been replicated to Europe yet. What does C1 see?',
    async play(stage) {
      await storeV1(stage);
      const [c1] = nameEurope(stage);
      stage.delay(stage.node('us-east database 0'), stage.node('eu database 0'), 2_000);
      await stage.write(c1, 'k', 'v2');
      return `C1 reads ${await valueOfK(stage, c1)}`;
    },
    answer: 'C1 reads v2',
    plantedBug: 'MC03',
    anomaly: 'C1 reads v1',
    decidedBy: ['miss, remote', 'local DB: read k'],
  },

  'two-remote-writes': {
    question:
      'In memcache, key k has one remote marker, which any replicated write of k clears. C1 and then C2 write k from Europe. Only C1’s write has been replicated to Europe when C2 reads k. Does C2 see its own write?',
    whatIf: true,
    async play(stage) {
      await storeV1(stage);
      const [c1, c2] = nameEurope(stage);
      const first = stage.write(c1, 'k', 'v2');
      await stage.sleep(20);
      await stage.write(c2, 'k', 'v3');
      await first;
      await stage.sleep(10);
      return (await valueOfK(stage, c2)) === 'v3' ? 'yes: C2 reads its own value' : 'no: C2 reads an older value';
    },
    answer: 'yes: C2 reads its own value',
    rule: 'each write has a mark of its own, which only that write clears (stricter than lecture 16, race 3)',
    bug: 'The first write that arrives clears the marks of later ones.',
    patches: inFile('memcache/cache-server.ts', { find: '.remote.delete(write);', replace: '.remote.clear();' }),
    anomaly: 'no: C2 reads an older value',
    decidedBy: ['miss, remote', 'gone: k remote'],
  },

  'own-write': {
    question: 'k is v1. C1 writes v2, and reads k at once. The database has not told the caches yet. What does C1 see?',
    async play(stage) {
      const { one, database, cache } = await storeV1(stage);
      await valueOfK(stage, one);
      stage.begin();
      stage.delay(database, cache, 500);
      await stage.write(one, 'k', 'v2');
      return `C1 reads ${await valueOfK(stage, one)}`;
    },
    answer: 'C1 reads v2',
    plantedBug: 'MC04',
    anomaly: 'C1 reads v1',
    decidedBy: ['delete(k)', 'hit: v1'],
  },

  'missed-delete': {
    question:
      'k is v1. C1 writes v2 to the database, and crashes before it can delete k from the cache. For how long do others read v1?',
    async play(stage) {
      const { one, two } = await storeV1(stage);
      await valueOfK(stage, two);
      stage.begin();
      stage.crashAfter(one, 'send');
      void stage.call(one, 'request', { id: 'unfinished', steps: [{ op: 'write', key: 'k', value: 'v2' }] });
      await stage.sleep(10);
      if ((await valueOfK(stage, two)) === 'v2') return 'for some milliseconds';
      await stage.sleep(10_000);
      return (await valueOfK(stage, two)) === 'v2' ? 'for some seconds' : 'until k is written again';
    },
    answer: 'for some milliseconds',
    plantedBug: 'MC02',
    anomaly: 'until k is written again',
    decidedBy: ['invalidate(k)', 'hit: v1'],
  },

  'lost-invalidation': {
    question:
      'Cluster 1 has cached k = v1. C2, in cluster 2, writes v2, and the database’s delete for cluster 1 gets lost. What does C1 read in cluster 1, a second later?',
    system: memcacheWith({ clusters: 2 }),
    async play(stage) {
      const { one, two, database, cache } = await storeV1(stage);
      await valueOfK(stage, one);
      stage.begin();
      const deletes = stage.cut({ from: database, to: cache });
      await stage.write(two, 'k', 'v2');
      deletes.stop();
      await stage.sleep(1_000);
      return `C1 reads ${await valueOfK(stage, one)}`;
    },
    answer: 'C1 reads v2',
    rule: 'deletes are sent from the database’s log until they arrive, since a missed one means unbounded staleness (lecture 16)',
    bug: 'The database sends each delete once.',
    patches: inFile('memcache/database.ts', {
      find: 'callUntilAnswered(this.#runtime, cache,',
      replace: 'this.#runtime.rpc(cache,',
    }),
    anomaly: 'C1 reads v1',
    decidedBy: ['invalidate(k) ⇒ gone', 'invalidate(k) (lost)'],
  },

  'delete-first': {
    question:
      'k is v1. What if a writer deleted k from the cache before it writes to the database? C1 writes v2, and C2 reads k meanwhile. What does C1 read, before the database’s own delete arrives?',
    whatIf: true,
    async play(stage) {
      const { one, two, database, cache } = await storeV1(stage);
      stage.delay(one, database, 50);
      stage.delay(database, cache, 500);
      const written = stage.write(one, 'k', 'v2');
      await stage.sleep(10);
      await valueOfK(stage, two);
      await written;
      return `C1 reads ${await valueOfK(stage, one)}`;
    },
    answer: 'C1 reads v2',
    rule: 'the delete comes after the write, so it also removes what others have cached meanwhile (lecture 16, Figure 1)',
    bug: 'A client deletes the key, and then writes.',
    patches: inFile(
      'memcache/web-server.ts',
      {
        find: '    if (databases[0] !== primary[0])',
        replace: '    await cache.delete({ key });\n    if (databases[0] !== primary[0])',
      },
      { find: "'Write', args);\n    await cache.delete({ key });", replace: "'Write', args);" },
    ),
    anomaly: 'C1 reads v1',
    decidedBy: ['delete(k)', 'delete(k)'],
  },

  'set-on-write': {
    question:
      'What if a writer set k in the cache, and did not delete it? C1 writes v2, and then C2 writes v3, but C1’s message to the cache comes last. What do others read from then on?',
    whatIf: true,
    async play(stage) {
      const { one, two, cache } = await storeV1(stage);
      stage.delay(one, cache, 100);
      const first = stage.write(one, 'k', 'v2');
      await stage.sleep(10);
      await stage.write(two, 'k', 'v3');
      await first;
      await stage.sleep(5_000);
      return `they read ${await valueOfK(stage, two)}`;
    },
    answer: 'they read v3',
    rule: 'writers delete, because deletes have the same effect in any order, and sets do not (lecture 16, Figure 1)',
    bug: 'A writer sets the new value in the cache.',
    patches: [
      {
        file: 'memcache/web-server.ts',
        find: "'Write', args);\n    await cache.delete({ key });",
        replace: "'Write', args);\n    await cache.set({ key, value, lease: 'of a writer' });",
      },
      {
        file: 'memcache/cache-server.ts',
        find: 'entry.lease?.id !== lease ||',
        replace: "(entry.lease?.id !== lease && lease !== 'of a writer') ||",
      },
    ],
    anomaly: 'they read v2',
    decidedBy: ['delete(k) (late)', 'set(k, v2) (late)'],
  },

  herd: {
    question:
      'k is popular, and somebody has just deleted it from the cache. Thirty requests miss at the same time. How many read the database?',
    async play(stage) {
      const { one, two } = await storeV1(stage);
      const before = await queriesOf(stage);
      await Promise.all(Array.from({ length: 30 }, (_, i) => valueOfK(stage, i % 2 === 0 ? one : two)));
      return `${(await queriesOf(stage)) - before} of the 30 requests`;
    },
    answer: '1 of the 30 requests',
    rule: 'mc gives just the first missing client a lease, and tells others to try again (lecture 16)',
    bug: 'Everybody who misses gets a lease.',
    patches: inFile('memcache/cache-server.ts', {
      find: 'isPeek || (entry.lease !== undefined && nowMs < entry.lease.untilMs)',
      replace: 'isPeek',
    }),
    anomaly: '30 of the 30 requests',
    decidedBy: ['try again', 'C1 → DB: read k'],
  },

  'lease-holder-dies': {
    question: 'C1 holds the lease to refresh k, and crashes. Can anybody else ever read k?',
    async play(stage) {
      const { one, two } = await storeV1(stage);
      stage.crashAfter(one, 'send', { skip: 1 });
      void stage.call(one, 'request', { id: 'unfinished', steps: [{ op: 'read', key: 'k' }] });
      await stage.sleep(10);
      const startMs = stage.world.nowMs;
      const read = valueOfK(stage, two).then(
        (value) => `yes, after ${Math.round((stage.world.nowMs - startMs) / 1_000)} s: ${value}`,
      );
      return Promise.race([read, stage.sleep(5_000).then(() => 'no, everybody waits for C1')]);
    },
    answer: 'yes, after 1 s: v1',
    rule: 'a lease expires (paper, section 3.2.1)',
    bug: 'A lease lasts until its client has set the value.',
    patches: inFile('memcache/cache-server.ts', {
      find: 'entry.lease !== undefined && nowMs < entry.lease.untilMs',
      replace: 'entry.lease !== undefined',
    }),
    anomaly: 'no, everybody waits for C1',
    decidedBy: ['C2: miss', 'try again'],
  },

  'failed-server': {
    question: 'The cache server of k fails, and k is read a hundred times. How many of these reads reach the database?',
    async play(stage) {
      const { one, two, cache } = await storeV1(stage);
      stage.crash(cache);
      const before = await queriesOf(stage);
      for (let i = 0; i < 50; i++) await Promise.all([valueOfK(stage, one), valueOfK(stage, two)]);
      const queries = (await queriesOf(stage)) - before;
      return `${queries} of the 100 reads`;
    },
    answer: '1 of the 100 reads',
    rule: 'Gutter: idle servers that clients use after a server has failed (lecture 16)',
    bug: 'There is no Gutter.',
    playedOn: memcacheWith({ gutter: 0 }),
    anomaly: '100 of the 100 reads',
    decidedBy: ['Gutter → C2: hit', 'C2 → DB: read k'],
  },

  'gutter-is-not-told': {
    question:
      'The cache server of k has failed, and Gutter has k = v1. Deletes are not sent to Gutter. A client writes v2. What do others read?',
    async play(stage) {
      const { one, two, cache } = await storeV1(stage);
      stage.crash(cache);
      await valueOfK(stage, two);
      await stage.write(one, 'k', 'v2');
      const first = await valueOfK(stage, two);
      await stage.sleep(1_000);
      const later = await valueOfK(stage, two);
      return `they read ${first} at first, and ${later} a second later`;
    },
    answer: 'they read v1 at first, and v2 a second later',
    rule: 'values in Gutter expire quickly, so that it needs no deletes (paper, section 3.3; lecture 16, The Question)',
    bug: 'Gutter keeps values like other caches.',
    patches: inFile('memcache/cache-server.ts', { find: 'this.#options.expiryMs ?? Infinity', replace: 'Infinity' }),
    anomaly: 'they read v1 at first, and v1 a second later',
    decidedBy: ['Gutter → C2: miss', 'Gutter → C2: hit: v1'],
  },

  'new-cluster': {
    question:
      'A region gets a second cluster, with empty caches. Its clients ask for 50 keys that the first cluster has. How many queries does the database get?',
    system: memcacheWith({ clusters: 2, coldCluster: 1 }),
    async play(stage) {
      nameParties(stage);
      const [old, fresh] = stage.clientsAt('us-east') as [SimNode, SimNode];
      const keys = Array.from({ length: 50 }, (_, i) => `key ${i}`);
      await stage.read(old, ...keys);
      stage.begin();
      const before = await queriesOf(stage);
      await stage.read(fresh, ...keys);
      return `it gets ${(await queriesOf(stage)) - before} queries`;
    },
    answer: 'it gets 0 queries',
    rule: 'clients of a new cluster first get() from an existing one (lecture 16)',
    bug: 'The new cluster is used like any other.',
    playedOn: memcacheWith({ clusters: 2 }),
    anomaly: 'it gets 50 queries',
    decidedBy: ['C2 → cluster 1: get', 'C2 → DB: read'],
  },

  'popular-key': {
    question:
      'One key is so popular that its cache server cannot keep up. The region doubles its cache servers, as a second cluster. How many of 60 gets does the busiest server have then?',
    system: memcacheWith({ clusters: 2 }),
    async play(stage) {
      const { one, two } = await storeV1(stage);
      await valueOfK(stage, one);
      await valueOfK(stage, two);
      stage.begin();
      const before = await countersOf(stage);
      for (let i = 0; i < 30; i++) await Promise.all([valueOfK(stage, one), valueOfK(stage, two)]);
      const gets = (await countersOf(stage)).map((after, i) => after.gets - (before[i]?.gets ?? 0));
      return `${Math.max(...gets)} of the 60 gets`;
    },
    answer: '30 of the 60 gets',
    rule: 'adding mc servers to a cluster does not help single popular keys, replicating does (lecture 16)',
    bug: 'The same cluster has twice as many servers.',
    playedOn: { ...memcache, deploy: (deployment, clients) => memcache.deploy(deployment, clients, 4) },
    anomaly: '60 of the 60 gets',
  },

  'in-cast': {
    question:
      'A page needs 40 keys, and fetches them in parallel. What if the region’s eight cache servers were one cluster, and not four clusters of two?',
    whatIf: true,
    system: memcacheWith({ clusters: 4 }),
    async play(stage) {
      const { one } = await storeV1(stage);
      const repliers = new Set<SimNode>();
      stage.world.observers.add({ onReply: ({ method, to }) => void (method === 'Get' && repliers.add(to)) });
      await stage.read(one, ...Array.from({ length: 40 }, (_, i) => `key ${i}`));
      return `${repliers.size} servers answer the web server at the same moment`;
    },
    answer: '2 servers answer the web server at the same moment',
    rule: 'small clusters limit in-cast: a request talks to the servers of one cluster only (lecture 16)',
    bug: 'The keys are partitioned over all eight servers.',
    playedOn: { ...memcache, deploy: (deployment, clients) => memcache.deploy(deployment, clients, 8) },
    anomaly: '8 servers answer the web server at the same moment',
  },

  'regional-pool': {
    question:
      'A region has two clusters and a regional pool. Clients of both clusters look at the same 20 photos, which are rarely requested. How many copies are in memory?',
    system: memcacheWith({ clusters: 2 }),
    async play(stage) {
      nameParties(stage);
      stage.name({ pool: stage.system.servers.filter(({ spec }) => spec.name.startsWith('us-east regional')) });
      const [one, two] = stage.clientsAt('us-east') as [SimNode, SimNode];
      const photos = Array.from({ length: 20 }, (_, i) => `photo ${i}`);
      await stage.read(one, ...photos);
      await stage.read(two, ...photos);
      return `there are ${(await countersOf(stage)).reduce((sum, { values }) => sum + values, 0)} copies`;
    },
    answer: 'there are 20 copies',
    rule: 'a regional pool is shared by all clusters, for objects that do not need many copies (lecture 16)',
    bug: 'Every cluster caches everything.',
    playedOn: memcacheWith({ clusters: 2, regionalPool: 0 }),
    anomaly: 'there are 40 copies',
  },
});
