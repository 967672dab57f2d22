import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const SPARK_BUGS: readonly SystemBug[] = [
  {
    id: 'SP01',
    name: 'lost-bucket-is-empty',
    system: 'spark',
    bug: 'The data of a crashed worker is treated as empty.',
    rule: 'lost data is computed again from its lineage (lecture 15, fault tolerance)',
    expected: 'batch-job',
    shownBy: { workload: 'jobs', topology: 'rack', faults: 'primary-crash', seeds: 5, requests: 100 },
    patches: [
      { file: 'spark/worker.ts', find: 'if (!bucket) throw new Lost(worker);', replace: 'if (!bucket) return [];' },
    ],
  },
  {
    id: 'SP02',
    name: 'keys-taken-for-old',
    system: 'spark',
    bug: 'A map that changes keys is treated as one that keeps them, and the shuffle is left out.',
    rule: 'only data that is partitioned in the same way needs no shuffle (lecture 15)',
    expected: 'batch-job',
    shownBy: { workload: 'jobs', topology: 'rack', faults: 'none', seeds: 3, requests: 100 },
    patches: [
      {
        file: 'spark/rdd.ts',
        find: 'isPartitioned: isPartitioned && keepsKeys,',
        replace: 'isPartitioned: isPartitioned || keepsKeys,',
      },
    ],
  },
  {
    id: 'SP03',
    name: 'counted-twice',
    system: 'spark',
    bug: 'If a task runs a second time, its buckets are added to those of the first run.',
    rule: 'a partition is read-only: computing it again gives the same data (lecture 15, immutable)',
    expected: 'batch-job',
    shownBy: { workload: 'jobs', topology: 'rack', faults: 'late-copies', seeds: 3, requests: 100 },
    patches: [
      {
        file: 'spark/worker.ts',
        find: 'memory.buckets.set(nameOf(after as number, partition), buckets);',
        replace:
          'const first = memory.buckets.get(nameOf(after as number, partition));\n    memory.buckets.set(nameOf(after as number, partition), buckets.map((records, i) => [...(first?.[i] ?? []), ...records]));',
      },
    ],
  },
  {
    id: 'SP04',
    name: 'cached-for-all',
    system: 'spark',
    bug: 'A worker finds cached partitions by their numbers, and confuses those of different RDDs.',
    rule: 'each iteration makes a new RDD, and changes none (lecture 15)',
    expected: 'batch-job',
    shownBy: { workload: 'jobs', topology: 'rack', faults: 'none', seeds: 3, requests: 100 },
    patches: [
      {
        file: 'spark/worker.ts',
        find: 'const name = nameOf(rdd.id, partition);',
        replace: 'const name = nameOf(0, partition);',
      },
    ],
  },
];
