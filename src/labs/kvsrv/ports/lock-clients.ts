import { rightErrors } from '../../key-value/versioned/properties.ts';
import type { VersionedClerk } from '../../key-value/versioned/versioned-clerk.ts';
import { background } from '../../lab-test/background.ts';
import { asFurtherCheck, definePort } from '../../lab-test/define-port.ts';
import type { LabTest } from '../../lab-test/lab-test.ts';
import { within } from '../../lab-test/within.ts';
import { defineLockTest } from '../lock/define-lock-test.ts';
import type { LockCluster } from '../lock/lock-cluster.ts';
import { type RoundsOptions, roundsTest } from '../lock/rounds.ts';
import { mutualExclusion } from '../properties.ts';

const WORK_MS = 2_000;
const HELD_MS = 10;
/** The key in which the holder of the lock notes its number. */
const HOLDER = 'l0';
/** Clients may wait for each other for as long as one of them gets on in every such span. */
const PROGRESS_MS = 10_000;

/** Clients take one lock in turn, and see by a key whether they are alone (Go: `runClients`). */
export function lockClientsPort(options: RoundsOptions): LabTest {
  const { clients, isUnreliable = false } = options;
  return definePort(defineLockTest, roundsTest(options), {
    isUnreliable,
    minimum: { uses: 2 },
    async run({ cluster }) {
      const endMs = cluster.world.nowMs + WORK_MS;
      const everybody = background(Promise.all(Array.from({ length: clients }, (_, me) => work(cluster, me, endMs))));
      const progress = () => cluster.uses.completed + cluster.history.completed;
      for (let before = -1; progress() > before; ) {
        before = progress();
        if ((await within(cluster.world, PROGRESS_MS, everybody)) !== undefined) return;
      }
      await cluster.soon(everybody);
    },
  });
}

async function work(cluster: LockCluster, me: number, endMs: number): Promise<void> {
  const { world } = cluster;
  const [client, clerk] = [cluster.newClient(), cluster.newClerk()];
  if (world.variation.year !== 2025) {
    for (const lock of ['l', 'm']) await client.acquire(lock);
    for (const lock of ['l', 'm']) await client.release(lock);
  }
  await asFurtherCheck(world, clerk.put(HOLDER, '', 0));
  while (world.nowMs < endMs) {
    await client.acquire('l');
    await holdAlone(cluster, clerk, me);
    await client.release('l');
  }
}

async function holdAlone(cluster: LockCluster, clerk: VersionedClerk, me: number): Promise<void> {
  const { value, version } = await clerk.get(HOLDER);
  const fail = (actual: string): never => {
    // A server that is at fault itself says nothing about the lock.
    cluster.expectLinearizable();
    return cluster.fail(version === 0 ? rightErrors : mutualExclusion, {
      message: 'the holder of a lock cannot use the key that the lock protects',
      expected: `${JSON.stringify(HOLDER)} is empty, and only the holder writes it`,
      actual,
    });
  };
  if (version === 0 || value !== '') fail(`a get returned ${version === 0 ? 'ErrNoKey' : JSON.stringify(value)}`);
  const put = async (text: string, over: number) => {
    const answer = await clerk.put(HOLDER, text, over);
    if (answer !== 'OK' && answer !== 'ErrMaybe') fail(`a put returned ${answer}`);
  };
  await put(String(me), version);
  await cluster.elapse(HELD_MS);
  await put('', version + 1);
}
