import { type Scenario, type TestDefinition, TestList } from '../../testkit/verbs.ts';
import type { AppendClerk, KvappendCluster } from './cluster.ts';
import { memoryIsFreed, oneAtATime } from './contract.ts';
import { KVAPPEND, type KvappendScenario } from './lab.ts';
import { APPEND_FACTOR, LARGE_BYTES, LEFT_OVER_BYTES, TWO_APPENDS_BYTES } from './limits.ts';
import { crowdOfReaders, crowdOfWriters, expectGrowth, type MemoryWork, SMALL_BYTES } from './memory.ts';

/** The course's tests of the key/value server, in its order. */
export const tests = new TestList();

const ROUNDS = 3;
const ROUND_MS = 1_000;
/** Operations of a client in a round, at most. The course's clients do as many as they can. */
const OPERATIONS = 40;

tests.add(KVAPPEND, {
  name: 'kvappend/basic',
  goName: 'TestBasic<part>',
  ...workloadTest({ title: 'one client: gets, puts and appends return the right values', clients: 1 }),
});

interface Workload extends Scenario {
  title: string;
  clients: number;
  /** Absent: each client has a key of its own. */
  isOneKey?: boolean;
}

function workloadTest({ clients, isOneKey = false, ...definition }: Workload): TestDefinition<KvappendScenario> {
  return {
    ...definition,
    property: oneAtATime,
    isLong: true,
    isHistoryBeyondCourse: isOneKey,
    minimum: { operations: 2 * ROUNDS * clients },
    async run({ cluster }) {
      await (isOneKey ? appendToOneKey : useOwnKeys)(cluster, clients);
    },
  };
}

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

tests.add(KVAPPEND, {
  name: 'kvappend/concurrent',
  goName: 'TestConcurrent<part>',
  ...workloadTest({
    title: 'many clients: concurrent gets, puts and appends are linearizable',
    clients: 5,
  }),
});

tests.add(KVAPPEND, {
  name: 'kvappend/unreliable',
  goName: 'TestUnreliable<part>',
  holdRuns: 1,
  ...workloadTest({ title: 'unreliable net, many clients', clients: 5, isUnreliable: true }),
});

tests.add(KVAPPEND, {
  name: 'kvappend/unreliable-one-key',
  goName: 'TestUnreliableOneKey<part>',
  ...workloadTest({
    title: 'concurrent append to same key, unreliable: exactly once on a lossy network',
    clients: 5,
    isOneKey: true,
    isUnreliable: true,
  }),
});

tests.add(KVAPPEND, {
  name: 'kvappend/mem-get',
  goName: 'TestMemGet<part>',
  ...memoryTest({
    title: 'memory use get: the server keeps no copy of a value that a get returned',
    growthBytesMax: LEFT_OVER_BYTES,
    isAtOnce: true,
    checksGets: true,
    async work(one, other, { faults }) {
      faults.inject({ kind: 'network-mode', isReliable: false });
      await one.put('k', 'a'.repeat(LARGE_BYTES));
      await one.get('k');
      await other.get('k');
      await one.put('k', '0');
    },
  }),
});

type MemoryTest = MemoryWork & {
  title: string;
  /** Does the course's test look at what a get returns? */
  checksGets?: boolean;
};

function memoryTest({ title, checksGets, ...work }: MemoryTest): TestDefinition<KvappendScenario> {
  return {
    title,
    property: memoryIsFreed,
    isHistoryBeyondCourse: !checksGets,
    minimum: { operations: 4 },
    run: ({ cluster }) => expectGrowth(cluster, work),
  };
}

tests.add(KVAPPEND, {
  name: 'kvappend/mem-put',
  goName: 'TestMemPut<part>',
  ...memoryTest({
    title: 'memory use put: the server frees a value that a put has replaced',
    growthBytesMax: LEFT_OVER_BYTES,
    isAtOnce: true,
    async work(one, other) {
      await one.put('k', 'a'.repeat(LARGE_BYTES));
      await other.put('k', '');
    },
  }),
});

tests.add(KVAPPEND, {
  name: 'kvappend/mem-append',
  goName: 'TestMemAppend<part>',
  ...memoryTest({
    title: 'memory use append: the server keeps few copies of appended data',
    growthBytesMax: TWO_APPENDS_BYTES,
    isAtOnce: true,
    async work(one, other) {
      await one.append('k', 'a'.repeat(LARGE_BYTES));
      await other.append('k', 'b'.repeat(LARGE_BYTES));
    },
  }),
});

tests.add(KVAPPEND, {
  name: 'kvappend/mem-put-many-clients',
  goName: 'TestMemPutManyClients',
  isLong: true,
  ...memoryTest({ title: 'memory use many put clients: the server keeps little state per client', ...crowdOfWriters }),
});

tests.add(KVAPPEND, {
  name: 'kvappend/mem-get-many-clients',
  goName: 'TestMemGetManyClients',
  isLong: true,
  ...memoryTest({ title: 'memory use many get clients: the server keeps no state for readers', ...crowdOfReaders }),
});

const MANY_APPENDS = 100;

tests.add(KVAPPEND, {
  name: 'kvappend/mem-many-appends',
  goName: 'TestMemManyAppends',
  ...memoryTest({
    title: 'memory use many appends: the server frees its replies to earlier appends',
    growthBytesMax: APPEND_FACTOR * MANY_APPENDS * SMALL_BYTES,
    async work(one) {
      for (let n = 0; n < MANY_APPENDS; n++) await one.append('k', String(n).padEnd(SMALL_BYTES, '.'));
    },
  }),
});
