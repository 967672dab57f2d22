import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const MEMCACHE_BUGS: readonly SystemBug[] = [
  {
    id: 'MC01',
    name: 'set-without-lease',
    system: 'memcache',
    bug: 'A cache accepts a value that was read before the last delete.',
    rule: 'C2’s delete() invalidates the lease, so mc ignores C1’s set (lecture 16, race 1)',
    expected: 'settles',
    shownBy: {
      workload: 'photos',
      topology: 'datacenter',
      faults: 'late-copies',
      seeds: 4,
      clients: 24,
      requests: 1500,
    },
    patches: [
      {
        file: 'memcache/cache-server.ts',
        find: 'entry.lease?.id !== lease || ',
        replace: 'lease === "" || ',
      },
    ],
  },
  {
    id: 'MC02',
    name: 'caches-not-told',
    system: 'memcache',
    bug: 'Only the writer deletes a key, and only in its own cluster.',
    rule: 'DBs send invalidates to all mc servers that might cache (lecture 16)',
    expected: 'settles',
    shownBy: { workload: 'photos', topology: 'three-regions', faults: 'none', seeds: 3, requests: 1000 },
    patches: [
      {
        file: 'memcache/database.ts',
        find: "    await Promise.all(caches.map((cache) => callUntilAnswered(this.#runtime, cache, 'Invalidate', args)));\n",
        replace: '    if (caches.length < 0) await callUntilAnswered(this.#runtime, 0, "Invalidate", args);\n',
      },
    ],
  },
  {
    id: 'MC03',
    name: 'no-remote-mark',
    system: 'memcache',
    bug: 'A client reads the database of its region, which may lack the client’s own write.',
    rule: 'a miss yields remote, which tells C1 to read from the primary region (lecture 16, race 3)',
    expected: 'read-your-writes',
    shownBy: { workload: 'photos', topology: 'three-regions', faults: 'none', seeds: 4, requests: 1500 },
    patches: [
      {
        file: 'memcache/web-server.ts',
        find: 'isRemote ? primary : databases',
        replace: 'isRemote && primary.length === 0 ? primary : databases',
      },
    ],
  },
  {
    id: 'MC04',
    name: 'no-delete',
    system: 'memcache',
    bug: 'A client writes to the database, and does not delete the key in the cache.',
    rule: 'the writing client also invalidates mc in the local cluster, for read-your-own-writes (lecture 16)',
    expected: 'read-your-writes',
    shownBy: {
      workload: 'photos',
      topology: 'three-regions',
      faults: 'leader-cut',
      seeds: 2,
      clients: 24,
      requests: 2000,
    },
    patches: [
      {
        file: 'memcache/web-server.ts',
        find: "'Write', args);\n    await cache.delete({ key });",
        replace: "'Write', args);",
      },
    ],
  },
  {
    id: 'MC05',
    name: 'written-again',
    system: 'memcache',
    bug: 'A late copy of a write is executed again, and replaces newer values.',
    rule: 'writes go direct to the primary DB, so DB stays consistent (lecture 16)',
    expected: 'settles',
    shownBy: {
      workload: 'photos',
      topology: 'datacenter',
      faults: 'late-copies',
      seeds: 4,
      clients: 24,
      requests: 1500,
    },
    patches: [
      {
        file: 'memcache/database.ts',
        find: 'if (!this.#rows.has(args)) ',
        replace: '',
      },
    ],
  },
];
