import type { Rpc } from '../../harness/network/rpc.ts';
import { linearizability } from '../contract/services.ts';
import type { Reader } from '../key-value/read-without-minorities.ts';
import type { ShortRuns } from '../lab-test/lab-test.ts';
import type { SentRequest } from '../search/stale-requests.ts';
import { atEveryPoint } from './at-every-point.ts';
import { deliverAll, keepRequests } from './message-faults.ts';
import { type PointFault, type PointRun, type SmallWorkload, watchRpcs } from './small-workload.ts';
import { type Shards, type Store, StoreClients } from './store.ts';

/** Both groups have taken a configuration by then, or have applied a request, in most designs. */
const SETTLING_MS = 250;

interface LaterHandover extends SmallWorkload {
  deliverOldRequests(): Promise<void>;
}

interface HandoverSeries<Clerk extends Reader> {
  makeStore(run: PointRun): Store<Clerk> & { shards: Shards };
  /** The moves that lead to configuration 9. The later handover then has a greater number, which is smaller as a text. */
  earlierMoves: number;
  runs: number;
}

const overtakenStep: PointFault<LaterHandover> = {
  what: 'copies of the requests of two earlier moves arrive before the request, and again before its reply',
  async strike({ node, server = node, group }, { cluster, groups, deliverOldRequests }) {
    // The sender's followers may send the same step.
    const senders = groups().find(({ servers }) => servers.includes(node))?.servers ?? [node];
    for (const direction of ['request', 'reply'] as const) {
      cluster.intercept('delay', direction, senders, group?.servers ?? server);
      await cluster.sleep(SETTLING_MS);
      await deliverOldRequests();
      cluster.release();
    }
  },
};

/**
 * Two shards have moved to and fro, and move again. At each step, and after the last one, both groups get the requests that they had
 * when they gave these shards away and when they received them. It makes no difference who sends the steps.
 */
export function laterHandovers<Clerk extends Reader>({
  makeStore,
  earlierMoves,
  runs,
}: HandoverSeries<Clerk>): ShortRuns {
  const workload = (run: PointRun): LaterHandover => {
    const store = makeStore(run);
    const { cluster, shards, groups } = store;
    const clients = new StoreClients(store, run);
    const isStepAtLeader = (rpc: Rpc) =>
      shards.isStep(rpc) && groups().every(({ watch }) => watch.roleOf(rpc.to)?.isLeader !== false);
    const moveAndWrite = async () => {
      await cluster.soon(shards.move());
      await clients.writeAll();
    };
    let old: SentRequest[] = [];
    // The oldest request comes last, so that no later one makes up for its harm.
    const deliverOldRequests = () => deliverAll(cluster, old.toReversed());
    return {
      ...clients.workload,
      deliverOldRequests,
      async setUp() {
        await clients.open();
        for (let move = 3; move < earlierMoves; move++) await cluster.soon(shards.move());
        await moveAndWrite();
        const requests = keepRequests(run.world, isStepAtLeader);
        await moveAndWrite();
        await moveAndWrite();
        await clients.addSleeper();
        old = requests();
      },
      async act(reach) {
        watchRpcs(store, shards.isStep, reach);
        await shards.move();
        await clients.writeAll();
      },
      async readBack() {
        run.tell('the old requests arrive after the move');
        await deliverOldRequests();
        await clients.readBack();
      },
    };
  };
  const what = 'two shards move to and fro, and then once more';
  return atEveryPoint({ what, property: linearizability, workload, faults: [overtakenStep], runs });
}
