import { atEveryPoint } from '../../../testkit/fault-points/at-every-point.ts';
import { lostReply, lostRequest, MESSAGE_FAULTS, outage } from '../../../testkit/fault-points/message-faults.ts';
import { situation } from '../../../testkit/fault-points/situation.ts';
import {
  type PointFault,
  type PointRun,
  type SmallWorkload,
  watchRpcs,
} from '../../../testkit/fault-points/small-workload.ts';
import { background } from '../../../testkit/lab-test/background.ts';
import type { ShortRuns } from '../../../testkit/lab-test/lab-test.ts';
import { runsOfSearch } from '../../../testkit/search/define-search.ts';
import { lockSearch } from '../search.ts';
import { mutualExclusion } from './contract.ts';
import { LOCK } from './lab.ts';
import { type LockClient, LockCluster } from './lock-cluster.ts';

/** Everybody has retried and looked at the lock by then. */
const HOLD_MS = 700;

/** A client acquires a lock and releases it, while rivals want it, too. @param isHeld true if a rival has it first. */
function takeLock(run: PointRun, { isHeld }: { isHeld: boolean }): SmallWorkload {
  const { world, random } = run;
  const cluster = new LockCluster(world, { isReliable: true });
  const lock = 'l0';
  const [client, rival] = [cluster.newClient(), cluster.newClient()];
  const groups = () => [];
  let letGo = () => {};
  const settled = new Promise<void>((resolve) => {
    letGo = resolve;
  });
  const use = (user: LockClient, holdMs = 0) => cluster.takeOnce(user, lock, holdMs);
  /** Resolves when the client has the lock, which it keeps until the fault is over. */
  const keep = (holder: LockClient) => {
    const acquired = holder.acquire(lock);
    const release = async () => {
      await Promise.all([acquired, settled]);
      await cluster.sleep(HOLD_MS);
      await holder.release(lock);
    };
    run.calls.add(release());
    return acquired;
  };
  return {
    cluster,
    groups,
    observed: { stats: () => cluster.statsWith(1, cluster.uses.completed) },
    events: [
      { what: 'another client uses the lock', chance: 0.5, times: [1, 2, 3], happen: () => run.attempt(use(rival)) },
      {
        what: 'another client asks for the lock, and will keep it',
        happen: () => run.attempt(keep(cluster.newClient())),
      },
      { what: 'one more client asks for it', happen: () => run.attempt(use(cluster.newClient(), HOLD_MS)) },
    ],
    async setUp() {
      for (const user of [client, rival]) if (random.chance(0.5)) await cluster.soon(use(user));
      if (isHeld) await cluster.soon(keep(rival));
    },
    act(reach) {
      watchRpcs({ cluster, groups }, ({ from }) => from === client.node, reach);
      const using = use(client, HOLD_MS / 2);
      return isHeld ? run.attempt(using) : using;
    },
    settle: async () => letGo(),
    soon: (calls) => cluster.soon(calls),
    readBack: () => cluster.soon(Promise.all([use(client), use(rival)])),
  };
}

const longHold: PointFault = {
  what: 'the holder keeps the lock',
  strike: ({ node }, _workload, run) => run.outage(node),
};

const takingLock = {
  what: 'a client acquires and releases a lock',
  property: mutualExclusion,
  workload: (run: PointRun) => takeLock(run, { isHeld: false }),
};

const WAIT_MS = 500;

/** A client waits for one of two locks that another one holds. */
async function waitForNested(cluster: LockCluster): Promise<void> {
  const [client, other] = [cluster.newClient(), cluster.newClient()];
  // Nested, and then crossed.
  for (const order of [
    ['inner', 'outer'],
    ['outer', 'inner'],
  ]) {
    await cluster.soon(client.acquire('outer'));
    await cluster.soon(client.acquire('inner'));
    const waiting = background(other.acquire('inner'));
    for (const lock of order) {
      await cluster.sleep(WAIT_MS);
      await cluster.soon(client.release(lock));
    }
    await cluster.soon(waiting);
    await cluster.soon(other.release('inner'));
  }
}

export const LOCK_RUNS: readonly ShortRuns[] = [
  atEveryPoint({ ...takingLock, faults: [lostRequest, lostReply], runs: 10 }),
  atEveryPoint({ ...takingLock, faults: MESSAGE_FAULTS, runs: 2 }),
  atEveryPoint({
    ...takingLock,
    what: 'a client waits for a lock',
    workload: (run) => takeLock(run, { isHeld: true }),
    faults: [longHold, outage],
    runs: 1,
  }),
  situation(LOCK, {
    what: 'a client waits for one of two locks that another client holds',
    property: mutualExclusion,
    minimum: { uses: 12 },
    run: ({ cluster }) => waitForNested(cluster),
  }),
  runsOfSearch(lockSearch, 1),
];
