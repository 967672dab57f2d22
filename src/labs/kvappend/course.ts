import { type TestDefinition, TestList } from '../../testkit/verbs.ts';
import type { AppendClerk, KvappendCluster } from './cluster.ts';
import { memoryIsFreed, oneAtATime } from './contract.ts';
import { KVAPPEND, type KvappendScenario } from './lab.ts';
import { APPEND_FACTOR, LARGE_BYTES, LEFT_OVER_BYTES, TWO_APPENDS_BYTES } from './limits.ts';
import { crowdOfReaders, crowdOfWriters, expectGrowth, type MemoryWork, SMALL_BYTES } from './memory.ts';

/** The course's tests of the key/value server, in its order. */
export const tests = new TestList(KVAPPEND, 'kvappend', { goName: 'Test<name><part>' });

const ROUNDS = 3;
const ROUND_MS = 1_000;
/** Operations of a client in a round, at most. The course's clients do as many as they can. */
const OPERATIONS = 40;

/** @param work what so many clients do. */
function workloadTest(clients: number, work = useOwnKeys): TestDefinition<KvappendScenario> {
  return {
    property: oneAtATime,
    isLong: true,
    minimum: { operations: 2 * ROUNDS * clients },
    run: ({ cluster }) => work(cluster, clients),
  };
}

tests.add('basic', 'one client: gets, puts and appends return the right values', workloadTest(1));

function eachClient(
  cluster: KvappendCluster,
  clients: number,
  work: (clerk: AppendClerk, client: number) => Promise<void>,
): Promise<unknown> {
  return Promise.all(Array.from({ length: clients }, (_, client) => work(cluster.clerk(), client)));
}

/** In each round, new clients empty a key each, and then append to it and get it (Go: `GenericTest`). */
async function useOwnKeys(cluster: KvappendCluster, clients: number): Promise<void> {
  const { world, random } = cluster;
  const reader = cluster.clerk();
  for (let round = 0; round < ROUNDS; round++) {
    const endMs = world.nowMs + ROUND_MS;
    await eachClient(cluster, clients, async (clerk, client) => {
      await clerk.put(String(client), '');
      for (let n = 0; n < OPERATIONS && world.nowMs < endMs; n++) {
        await clerk[random.chance(0.5) ? 'append' : 'get'](String(client), `x ${client} ${n} y`);
      }
    });
    for (let client = 0; client < clients; client++) await reader.get(String(client));
  }
}

/** The course's test demands of an append's result only that it lacks the appended text. */
async function appendToOneKey(cluster: KvappendCluster, clients: number): Promise<void> {
  const APPENDS = 10;
  const textsOf = (client: number) => Array.from({ length: APPENDS }, (_, n) => `x ${client} ${n} y`);
  const reader = cluster.clerk();
  await reader.put('k', '');
  await eachClient(cluster, clients, async (clerk, client) => {
    for (const text of textsOf(client)) await clerk.append('k', text);
  });
  await reader.get('k');
  const operations = cluster.history.operations();
  const hasOwnText = operations.some(({ input, output }) => input.op === 'append' && output?.includes(input.value));
  const written = operations.at(-1)?.output?.match(/x \d+ \d+ y/g) ?? [];
  const isIntact = Array.from({ length: clients }, (_, client) => textsOf(client)).every(
    (texts) => `${written.filter((text) => texts.includes(text))}` === `${texts}`,
  );
  // Neither is linearizable, and the checker tells where it has gone wrong.
  if (hasOwnText || !isIntact) cluster.expectLinearizable();
}

tests.add('concurrent', 'many clients: concurrent gets, puts and appends are linearizable', workloadTest(5));

tests.add('unreliable', 'unreliable net, many clients', { holdRuns: 1, isUnreliable: true, ...workloadTest(5) });

tests.add('unreliable-one-key', 'concurrent append to same key, unreliable: exactly once on a lossy network', {
  isUnreliable: true,
  isHistoryBeyondCourse: true,
  ...workloadTest(5, appendToOneKey),
});

function memoryTest(work: MemoryWork): TestDefinition<KvappendScenario> {
  return {
    property: memoryIsFreed,
    isHistoryBeyondCourse: true,
    minimum: { operations: 4 },
    run: ({ cluster }) => expectGrowth(cluster, work),
  };
}

tests.add('mem-get', 'memory use get: the server keeps no copy of a value that a get returned', {
  ...memoryTest({
    growthBytesMax: LEFT_OVER_BYTES,
    isAtOnce: true,
    async work(one, other, { faults }) {
      faults.inject({ kind: 'network-mode', isReliable: false });
      await one.put('k', 'a'.repeat(LARGE_BYTES));
      await one.get('k');
      await other.get('k');
      await one.put('k', '0');
    },
  }),
  // Here the course's test looks at what the gets return.
  isHistoryBeyondCourse: false,
});

tests.add('mem-put', 'memory use put: the server frees a value that a put has replaced', {
  ...memoryTest({
    growthBytesMax: LEFT_OVER_BYTES,
    isAtOnce: true,
    async work(one, other) {
      await one.put('k', 'a'.repeat(LARGE_BYTES));
      await other.put('k', '');
    },
  }),
});

tests.add('mem-append', 'memory use append: the server keeps few copies of appended data', {
  ...memoryTest({
    growthBytesMax: TWO_APPENDS_BYTES,
    isAtOnce: true,
    async work(one, other) {
      await one.append('k', 'a'.repeat(LARGE_BYTES));
      await other.append('k', 'b'.repeat(LARGE_BYTES));
    },
  }),
});

tests.add('mem-put-many-clients', 'memory use many put clients: the server keeps little state per client', {
  goName: 'TestMemPutManyClients',
  isLong: true,
  ...memoryTest(crowdOfWriters),
});

tests.add('mem-get-many-clients', 'memory use many get clients: the server keeps no state for readers', {
  goName: 'TestMemGetManyClients',
  isLong: true,
  ...memoryTest(crowdOfReaders),
});

const MANY_APPENDS = 100;

tests.add('mem-many-appends', 'memory use many appends: the server frees its replies to earlier appends', {
  goName: 'TestMemManyAppends',
  ...memoryTest({
    growthBytesMax: APPEND_FACTOR * MANY_APPENDS * SMALL_BYTES,
    async work(one) {
      for (let n = 0; n < MANY_APPENDS; n++) await one.append('k', String(n).padEnd(SMALL_BYTES, '.'));
    },
  }),
});
