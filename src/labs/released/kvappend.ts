import { memoryIsFreed, oneAtATime } from '../../contract/kvappend.ts';
import { type Scenario, type TestDefinition, TestList } from '../../testkit/lab-test/define-test.ts';
import type { AppendClerk, KvappendCluster } from '../kvappend/cluster.ts';
import { KVAPPEND, type KvappendScenario } from '../kvappend/lab.ts';
import { expectGrowth, kilobytes, type MemoryWork } from '../kvappend/memory.ts';

/** The tests of `kvappend` that changed in edition 4, as they were before. */
export const tests = new TestList();

const ROUNDS = 3;
/** Operations of a client in a round, at most. The course's clients do as many as they can. */
const OPERATIONS = 40;
const MIX = ['append', 'append', 'append', 'append', 'get', 'get', 'get', 'put'] as const;
const KEYS = ['0', '1', '2'];

tests.add(KVAPPEND, {
  name: 'kvappend/basic',
  ...workloadTest({ title: 'one client: gets, puts and appends return the right values', clients: 1, keys: KEYS }),
});

interface Workload extends Scenario {
  title: string;
  clients: number;
  keys: readonly string[];
}

function workloadTest({ clients, keys, ...definition }: Workload): TestDefinition<KvappendScenario> {
  const isOneKey = keys.length === 1;
  return {
    ...definition,
    property: oneAtATime,
    isHistoryBeyondCourse: isOneKey,
    minimum: { operations: 2 * ROUNDS * clients },
    async run({ cluster }) {
      await shareKeys(cluster, clients, keys, 'x');
    },
  };
}

function eachClient(
  cluster: KvappendCluster,
  clients: number,
  work: (clerk: AppendClerk, client: number) => Promise<void>,
): Promise<unknown> {
  return Promise.all(Array.from({ length: clients }, (_, client) => work(cluster.newClerk(), client)));
}

/** Clients append, get and put texts that begin with a mark. In the end a new clerk reads every key. */
async function shareKeys(
  cluster: KvappendCluster,
  clients: number,
  keys: readonly string[],
  mark: string,
): Promise<void> {
  await eachClient(cluster, clients, async (clerk, client) => {
    for (let n = 0; n < OPERATIONS; n++) {
      await clerk[cluster.random.pick(MIX)](cluster.random.pick(keys), `${mark} ${client} ${n} y`);
    }
  });
  const reader = cluster.newClerk();
  for (const key of keys) await reader.get(key);
}

tests.add(KVAPPEND, {
  name: 'kvappend/concurrent',
  ...workloadTest({
    title: 'many clients: concurrent gets, puts and appends are linearizable',
    clients: 5,
    keys: KEYS,
  }),
});

tests.add(KVAPPEND, {
  name: 'kvappend/unreliable',
  ...workloadTest({ title: 'unreliable net, many clients', clients: 5, keys: KEYS, isUnreliable: true }),
});

tests.add(KVAPPEND, {
  name: 'kvappend/unreliable-one-key',
  ...workloadTest({
    title: 'concurrent append to same key, unreliable: exactly once on a lossy network',
    clients: 5,
    keys: ['k'],
    isUnreliable: true,
  }),
});

// The course has values of 10 MB and 1,000 appends. Smaller numbers show the same growth.
const LARGE_BYTES = 256_000;

tests.add(KVAPPEND, {
  name: 'kvappend/mem-get',
  ...memoryTest({
    title: 'memory use get: the server keeps no copy of a value that a get returned',
    after: `a value of ${kilobytes(LARGE_BYTES)} was read and then replaced`,
    growthBytesMax: LARGE_BYTES / 2,
    checksGets: true,
    async work(one, other) {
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
  ...memoryTest({
    title: 'memory use put: the server frees a value that a put has replaced',
    after: `a value of ${kilobytes(LARGE_BYTES)} was replaced`,
    growthBytesMax: LARGE_BYTES / 2,
    async work(one, other) {
      await one.put('k', 'a'.repeat(LARGE_BYTES));
      await other.put('k', '');
    },
  }),
});

tests.add(KVAPPEND, {
  name: 'kvappend/mem-append',
  ...memoryTest({
    title: 'memory use append: the server keeps few copies of appended data',
    after: `two appends of ${kilobytes(LARGE_BYTES)}`,
    // Two for the value, and one for the answer to the second append.
    growthBytesMax: 3.5 * LARGE_BYTES,
    async work(one, other) {
      await one.append('k', 'a'.repeat(LARGE_BYTES));
      await other.append('k', 'b'.repeat(LARGE_BYTES));
    },
  }),
});
