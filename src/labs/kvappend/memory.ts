import { isBeforeEdition } from '../lab-test/edition.ts';
import type { LabTest } from '../lab-test/lab-test.ts';
import type { AppendClerk, KvappendCluster } from './cluster.ts';
import { defineKvappendTest } from './define-kvappend-test.ts';
import { memoryIsFreed } from './properties.ts';

// The course has values of 10 MB, 100,000 clients and 1,000 appends. Smaller numbers show the same growth.
const LARGE_BYTES = 256_000;
const SMALL_BYTES = 1_000;
const CLIENTS = 2_000;
const APPENDS = 100;
/** The course's tests with many operations give a server this time to tidy up. */
const TIDY_MS = 1_000;
/** Those with large values measure at once. A message that is under way arrives in this time. */
const AT_ONCE_MS = 10;

/** Work of clerks, and the memory that a server may keep of it. */
export interface MemoryWork {
  /** The work, as the end of a sentence. */
  after: string;
  /** A function is called after the work. */
  growthBytesMax: number | ((cluster: KvappendCluster) => number);
  /** Does the course's test measure right after the work? */
  isAtOnce?: boolean;
  work(one: AppendClerk, other: AppendClerk, cluster: KvappendCluster): Promise<void>;
}

type MemoryTest = MemoryWork & {
  name: string;
  title: string;
  /** Does the course's test look at what a get returns? */
  checksGets?: boolean;
};

function memoryTest({ name, title, checksGets, ...work }: MemoryTest): LabTest {
  return defineKvappendTest({
    name,
    title,
    property: memoryIsFreed,
    ...(work.isAtOnce && { edition: 4 }),
    isHistoryBeyondCourse: !checksGets,
    minimum: { operations: 4 },
    run: ({ cluster }) => expectGrowth(cluster, work),
  });
}

/** @throws PropertyViolated when the server keeps too much of the work. */
export async function expectGrowth(
  cluster: KvappendCluster,
  { after, growthBytesMax, isAtOnce, work }: MemoryWork,
): Promise<void> {
  const [one, other] = [cluster.newClerk(), cluster.newClerk()];
  const weigh = async (afterMs: number) => {
    await cluster.elapse(afterMs);
    return Number(await cluster.world.call(cluster.server, 'weighKept', []));
  };
  // Tables of types and the like are made by the first call of each kind, and do not count.
  for (const op of ['put', 'append', 'get'] as const) await one[op]('first', op);
  const before = await weigh(TIDY_MS);
  await work(one, other, cluster);
  const growth =
    (await weigh(isAtOnce && !isBeforeEdition(4, cluster.world.variation) ? AT_ONCE_MS : TIDY_MS)) - before;
  const most = typeof growthBytesMax === 'number' ? growthBytesMax : growthBytesMax(cluster);
  // A server that keeps nothing at all must not pass.
  await other.get('first');
  await other.get('k');
  if (growth <= most) return;
  cluster.fail(memoryIsFreed, {
    message: 'the server uses too much memory',
    expected: `its memory grows by at most ${kilobytes(most)} after ${after}`,
    actual: `it grew by ${kilobytes(growth)}`,
  });
}

function kilobytes(bytes: number): string {
  return `${Math.round(bytes / 1_000)} kB`;
}

/** Lets many new clerks make one call each. Their key is not in the history. */
async function sendCrowd(cluster: KvappendCluster, op: 'get' | 'put'): Promise<void> {
  const crowd = cluster.addClient('crowd', 'kvappendCrowd');
  await cluster.soon(cluster.world.call(crowd, op, ['crowd', 'v'.repeat(SMALL_BYTES), CLIENTS]), CLIENTS * 50);
}

export const CROWD_WORK: readonly MemoryTest[] = [
  {
    name: 'kvappend/mem-put-many-clients',
    title: 'memory use many put clients: the server keeps little state per client',
    after: `${CLIENTS} clients have written one key`,
    // The course allows 200 bytes. A hash table of another size may have twice the room for each entry.
    growthBytesMax: 400 * CLIENTS,
    work: (_one, _other, cluster) => sendCrowd(cluster, 'put'),
  },
  {
    name: 'kvappend/mem-get-many-clients',
    title: 'memory use many get clients: the server keeps no state for readers',
    after: `${CLIENTS} clients have read one key`,
    growthBytesMax: 10 * CLIENTS,
    work: (_one, _other, cluster) => sendCrowd(cluster, 'get'),
  },
];

const DEFINITIONS: readonly MemoryTest[] = [
  {
    name: 'kvappend/mem-get',
    title: 'memory use get: the server keeps no copy of a value that a get returned',
    after: `a value of ${kilobytes(LARGE_BYTES)} was read and then replaced`,
    growthBytesMax: LARGE_BYTES / 2,
    isAtOnce: true,
    checksGets: true,
    async work(one, other, { world, faults }) {
      if (!isBeforeEdition(4, world.variation)) faults.inject({ kind: 'network-mode', isReliable: false });
      await one.put('k', 'a'.repeat(LARGE_BYTES));
      await one.get('k');
      await other.get('k');
      await one.put('k', '0');
    },
  },
  {
    name: 'kvappend/mem-put',
    title: 'memory use put: the server frees a value that a put has replaced',
    after: `a value of ${kilobytes(LARGE_BYTES)} was replaced`,
    growthBytesMax: LARGE_BYTES / 2,
    isAtOnce: true,
    async work(one, other) {
      await one.put('k', 'a'.repeat(LARGE_BYTES));
      await other.put('k', '');
    },
  },
  {
    name: 'kvappend/mem-append',
    title: 'memory use append: the server keeps few copies of appended data',
    after: `two appends of ${kilobytes(LARGE_BYTES)}`,
    // Two for the value, and one for the answer to the second append.
    growthBytesMax: 3.5 * LARGE_BYTES,
    isAtOnce: true,
    async work(one, other) {
      await one.append('k', 'a'.repeat(LARGE_BYTES));
      await other.append('k', 'b'.repeat(LARGE_BYTES));
    },
  },
  ...CROWD_WORK,
  {
    name: 'kvappend/mem-many-appends',
    title: 'memory use many appends: the server frees its replies to earlier appends',
    after: `${APPENDS} appends of ${kilobytes(SMALL_BYTES)} by one client`,
    growthBytesMax: 3.5 * APPENDS * SMALL_BYTES,
    async work(one) {
      for (let n = 0; n < APPENDS; n++) await one.append('k', String(n).padEnd(SMALL_BYTES, '.'));
    },
  },
];

export const MEMORY_TESTS: readonly LabTest[] = DEFINITIONS.map(memoryTest);
