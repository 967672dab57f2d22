import { isBeforeEdition } from '../lab-test/edition.ts';
import type { LabTest } from '../lab-test/lab-test.ts';
import type { TestDefinition } from '../lab-test/test-definition.ts';
import type { AppendClerk, KvappendCluster } from './cluster.ts';
import { defineKvappendTest } from './define-kvappend-test.ts';
import { oneAtATime } from './properties.ts';

const ROUNDS = 3;
const ROUND_MS = 1_000;
/** Operations of a client in a round, at most. The course's clients do as many as they can. */
const OPERATIONS = 40;
const APPENDS = 10;
const MIX = ['append', 'append', 'append', 'append', 'get', 'get', 'get', 'put'] as const;

interface Workload extends Omit<TestDefinition, 'property'> {
  clients: number;
  keys: readonly string[];
}

function workloadTest({ clients, keys, ...definition }: Workload): LabTest {
  const isOneKey = keys.length === 1;
  const isOld = ({ world }: KvappendCluster) => isBeforeEdition(4, world.variation);
  return defineKvappendTest({
    ...definition,
    edition: 4,
    property: oneAtATime,
    isHistoryBeyondCourse: isOneKey,
    minimum: { operations: 2 * ROUNDS * clients },
    async run({ cluster }) {
      if (isOld(cluster)) await shareKeys(cluster, clients, keys, 'x');
      else await (isOneKey ? appendToOneKey : useOwnKeys)(cluster, clients);
    },
    async end(cluster, ending) {
      if (isOld(cluster)) return;
      ending.stage('new clients get, put and append on shared keys');
      await shareKeys(cluster, clients, keys, 'z');
    },
  });
}

function eachClient(
  cluster: KvappendCluster,
  clients: number,
  work: (clerk: AppendClerk, client: number) => Promise<void>,
): Promise<unknown> {
  return Promise.all(Array.from({ length: clients }, (_, client) => work(cluster.newClerk(), client)));
}

/** In each round, new clients empty a key each, and then append to it and get it (Go: `GenericTest`). */
async function useOwnKeys(cluster: KvappendCluster, clients: number): Promise<void> {
  const { world, random } = cluster;
  const reader = cluster.newClerk();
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
  const textsOf = (client: number) => Array.from({ length: APPENDS }, (_, n) => `x ${client} ${n} y`);
  const reader = cluster.newClerk();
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

const KEYS = ['0', '1', '2'];

export const WORKLOAD_TESTS: readonly LabTest[] = [
  {
    name: 'kvappend/basic',
    title: 'one client: gets, puts and appends return the right values',
    clients: 1,
    keys: KEYS,
  },
  {
    name: 'kvappend/concurrent',
    title: 'many clients: concurrent gets, puts and appends are linearizable',
    clients: 5,
    keys: KEYS,
  },
  { name: 'kvappend/unreliable', title: 'unreliable net, many clients', clients: 5, keys: KEYS, isUnreliable: true },
  {
    name: 'kvappend/unreliable-one-key',
    title: 'concurrent append to same key, unreliable: exactly once on a lossy network',
    clients: 5,
    keys: ['k'],
    isUnreliable: true,
  },
].map(workloadTest);
