import { logIsTrimmed } from '../contract/replicated.ts';
import type { Reader } from '../key-value/read-without-minorities.ts';
import { expectSizes, isTrimmed } from '../key-value/sizes.ts';
import type { ShortRuns } from '../lab-test/lab-test.ts';
import { atEveryPoint } from './at-every-point.ts';
import type { PointRun, SmallWorkload } from './small-workload.ts';
import { type Store, StoreClients } from './store.ts';

/** So many entries of this length exceed the limit of a log that is trimmed at a kilobyte. */
const FILLING = { entries: 20, chars: 500 };
/** A clerk has retried that often by then, in most designs. */
const RETRYING_MS = 4_000;
/** A server may look only now and then whether its log is too long. */
const TRIMMING = { looks: 20, pauseMs: 100 };

/** A short run whose requests change nothing. They may go through the log all the same, so it has to be trimmed. */
export function unchangedStore<Clerk extends Reader>(makeStore: (run: PointRun) => Store<Clerk>): ShortRuns {
  const workload = (run: PointRun): SmallWorkload => {
    const store = makeStore(run);
    const { cluster, operations, groups, shards } = store;
    const clients = new StoreClients(store, run);
    const long = clients.key.padEnd(FILLING.chars, '.');
    const put = () => clients.with(async (clerk) => (await operations.followUp(clerk, clients.key, long))());
    const expectTrimmed = async (goOn?: () => Promise<unknown>) => {
      const all = { maxRaftState: cluster.maxRaftState ?? -1, servers: groups().flatMap(({ servers }) => servers) };
      for (let look = 0; look < TRIMMING.looks && !isTrimmed(all); look++) {
        await goOn?.();
        await cluster.sleep(TRIMMING.pauseMs);
      }
      expectSizes({ ...all, world: run.world });
    };
    const repeat = async (operate: () => Promise<unknown>) => {
      for (let entry = 0; entry < FILLING.entries; entry++) await cluster.soon(operate());
      await expectTrimmed(() => cluster.soon(operate()));
    };
    const entries = () => groups().reduce((sum, { log }) => sum + log.lastIndex, 0);
    const setUp = async () => {
      await clients.open();
      await repeat(() => clients.with((clerk) => clerk.get(long)));
      run.tell('it repeats one put');
      await repeat(put);
      if (shards?.beginMove === undefined) return;
      run.tell('it retries a put while the key’s shard is frozen');
      const finishMove = await shards.beginMove(clients.key);
      const [enough, endMs] = [entries() + FILLING.entries, run.world.nowMs + RETRYING_MS];
      run.calls.add(put());
      while (entries() < enough && run.world.nowMs < endMs) await cluster.sleep(TRIMMING.pauseMs);
      await expectTrimmed();
      await finishMove();
    };
    return { ...clients.workload, setUp, act: () => cluster.sleep(0) };
  };
  return atEveryPoint({ what: 'a clerk repeats one get', property: logIsTrimmed, workload, faults: [], runs: 0 });
}
