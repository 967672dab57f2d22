import { rightErrors } from '../../../testkit/contract/kvsrv.ts';
import {
  asFurtherCheck,
  background,
  lastCall,
  scenario,
  type TestDefinition,
  TestList,
  type VersionedClerk,
  within,
} from '../../../testkit/verbs.ts';
import { locksAreFree, mutualExclusion } from './contract.ts';
import { LOCK, LOCK_COURSE, type LockScenario } from './lab.ts';
import type { LockClient, LockCluster } from './lock-cluster.ts';

/** The course's tests of the lock, in its order. */
export const tests = new TestList(LOCK_COURSE, 'kvsrv', { goName: 'Test<name>' });

const WORK_MS = 2_000;

tests.add('reliable-basic', 'lock: a single Acquire and Release', {
  property: mutualExclusion,
  minimum: { uses: 2 },
  async run({ cluster }) {
    const client = cluster.newClient();
    await cluster.soon(client.acquire('l'));
    await cluster.soon(client.release('l'));
  },
});

const STEPS = [
  ['acquire', 'outer'],
  ['acquire', 'inner'],
  ['release', 'inner'],
  ['release', 'outer'],
  ['acquire', 'inner'],
  ['acquire', 'outer'],
  ['release', 'outer'],
  ['acquire', 'outer'],
  ['release', 'inner'],
  ['release', 'outer'],
] as const;

tests.add('reliable-nested', 'lock: one client, two locks', {
  property: locksAreFree,
  hint: 'locks with different names use the same key',
  minimum: { uses: STEPS.length },
  async run({ cluster }) {
    const client = cluster.newClient();
    for (const [use, lock] of STEPS) await cluster.soon(client[use](lock));
  },
});

const HELD_MS = 10;
/** The key in which the holder of the lock notes its number. */
const HOLDER = 'l0';
/** Clients may wait for each other for as long as one of them gets on in every such span. */
const PROGRESS_MS = 10_000;

tests.add('one-client-reliable', 'lock: 1 client', lockClientsTest(1));

/** Clients take one lock in turn, and see by a key whether they are alone (Go: `runClients`). */
function lockClientsTest(clients: number): TestDefinition<LockScenario> {
  return {
    property: mutualExclusion,
    minimum: { uses: 2 },
    async run({ cluster }) {
      const endMs = cluster.world.nowMs + WORK_MS;
      const everybody = background(Promise.all(Array.from({ length: clients }, (_, me) => work(cluster, me, endMs))));
      const progress = () => cluster.uses.completed + cluster.history.completed;
      for (let before = -1; progress() > before;) {
        before = progress();
        if ((await within(cluster.world, PROGRESS_MS, everybody)) !== undefined) return;
      }
      await cluster.soon(everybody);
    },
  };
}

async function work(cluster: LockCluster, me: number, endMs: number): Promise<void> {
  const { world } = cluster;
  const [client, clerk] = [cluster.newClient(), cluster.clerk()];
  if (world.variation.year !== 2025) {
    for (const lock of ['l', 'm']) await client.acquire(lock);
    for (const lock of ['l', 'm']) await client.release(lock);
  }
  await asFurtherCheck(world, clerk.put(HOLDER, '', 0));
  while (world.nowMs < endMs) {
    await client.acquire('l');
    await holdAlone(cluster, client, clerk, me);
    await client.release('l');
  }
}

async function holdAlone(cluster: LockCluster, client: LockClient, clerk: VersionedClerk, me: number): Promise<void> {
  const { value, version } = await clerk.get(HOLDER);
  const fail = (): never => {
    // A server that is at fault itself says nothing about the lock.
    cluster.expectLinearizable();
    return cluster.fail(version === 0 ? rightErrors : mutualExclusion, {
      kind: 'protected-key-in-use',
      ...lastCall(cluster, clerk),
      holder: client.node.spec.name,
      key: HOLDER,
    });
  };
  if (version === 0 || value !== '') fail();
  const put = async (text: string, over: number) => {
    const answer = await clerk.put(HOLDER, text, over);
    if (answer !== 'OK' && answer !== 'ErrMaybe') fail();
  };
  await put(String(me), version);
  await cluster.sleep(HELD_MS);
  await put('', version + 1);
}

tests.add('many-clients-reliable', 'lock: 10 clients', lockClientsTest(10));

tests.add('one-client-unreliable', 'lock: 1 client, unreliable net', { ...lockClientsTest(1), isUnreliable: true });

tests.add('many-clients-unreliable', 'lock: 10 clients, unreliable net', {
  holdRuns: 1,
  ...lockClientsTest(10),
  isUnreliable: true,
  withHolds: scenario(LOCK, {
    isUnreliable: true,
    minimum: { uses: 20 },
    run: ({ cluster }) => takeInRounds(cluster, 10),
  }),
});

/** Clients take one lock in turn for two seconds. */
async function takeInRounds(cluster: LockCluster, clients: number): Promise<void> {
  const endMs = cluster.world.nowMs + WORK_MS;
  const everybody = Array.from({ length: clients }, async () => {
    const client = cluster.newClient();
    while (cluster.world.nowMs < endMs) await cluster.takeOnce(client, 'l');
  });
  await cluster.soon(Promise.all(everybody));
}
