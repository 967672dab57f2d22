import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { unaffectedShards } from '../../../testkit/contract/sharding.ts';
import {
  type DrawnEvent,
  type PointFault,
  type PointRun,
  type SmallWorkload,
  watchRpcs,
} from '../../../testkit/fault-points/small-workload.ts';
import { StoreClients } from '../../../testkit/fault-points/store.ts';
import { PropertyViolated } from '../../../testkit/lab-test/failure.ts';
import { awaitAnswer } from '../../../testkit/servers/await-answer.ts';
import type { Shardkv1Cluster } from '../cluster.ts';
import type { Controller } from '../controller.ts';
import { Changes } from './changes.ts';

/** The last requests of a controller that has crashed have arrived by then. */
const ARRIVAL_MS = 50;
/** A controller has retried and made its change by then, in most designs. */
const RACE_MS = 600;

export interface OneChange extends SmallWorkload {
  changes: Changes;
}

export interface ChangeOptions {
  /** True for the part about recovery. Its runs have no late requests and no clerks at former owners, which the part before it tests. */
  isPlain?: boolean;
  /** True if the controller finishes the change of one that has crashed. */
  recovers?: boolean;
  /** True if every fault lasts until all servers have restarted from snapshots, and clerks have asked them. */
  restarts?: boolean;
  /** Other controllers make whole changes meanwhile, or one of them is in the middle of its own. */
  rivals?: 'overtake' | 'race';
}

/** A controller moves two shards, which may have moved before. The points are its RPCs, also those to the config server. */
export function oneChange(run: PointRun, { isPlain, recovers, restarts, rivals }: ChangeOptions): OneChange {
  const changes = new Changes(run, rivals === 'overtake' ? 0.65 : undefined);
  const { cluster, store } = changes;
  const clients = new StoreClients(store, run);
  const { random } = run;
  let rival: Controller;
  let latePut: (() => Promise<unknown>) | undefined;
  let resumeRival = () => {};
  const propose = () => changes.move({ controller: rival, keys: clients.otherKeys });
  const race: DrawnEvent = {
    what: 'a rival controller proposes another configuration, and stalls',
    async happen() {
      const onlySteps = random.chance(0.7);
      const isCounted = (rpc: Rpc) => rpc.from === rival.node && (!onlySteps || changes.isStep(rpc));
      let left = random.int(onlySteps ? 1 : 2, onlySteps ? 3 : 5);
      watchRpcs(store, isCounted, () => {
        if (--left === 0) resumeRival = cluster.pause(rival.node);
      });
      run.calls.add(propose());
      await cluster.sleep(2 * ARRIVAL_MS);
      left = 0;
    },
  };
  const overtaking: DrawnEvent[] = [
    { what: 'a rival controller proposes another configuration', chance: 0.5, happen: () => run.attempt(propose()) },
    { what: 'a new controller takes over', happen: () => run.attempt(changes.takeOver()) },
    {
      what: 'it makes the next change',
      chance: 0.6,
      times: [1, 2, 3],
      isPossible: () => changes.isIdle(changes.inCharge),
      happen: () => run.attempt(changes.move()),
    },
  ];
  const atFormerOwner: DrawnEvent = {
    what: 'a clerk with an old configuration writes the key, and another one reads it',
    isPossible: () => latePut !== undefined,
    async happen() {
      await latePut?.();
      await run.attempt(clients.with((clerk) => clerk.get(clients.key)));
    },
  };
  const makeEvents = (): DrawnEvent[] => {
    if (rivals === 'race') return [race];
    if (restarts) return [...clients.makeRestartEvents(), atFormerOwner];
    return [...(rivals ? overtaking : []), atFormerOwner, ...clients.makeEvents({ movesShards: !isPlain })];
  };
  const leaveFormerOwners = async () => {
    if (random.chance(0.3)) await cluster.changed(changes.move());
    await clients.addSleeper();
    if (rivals === undefined) latePut = await holdPut(cluster, clients.key, run);
    await cluster.changed(changes.move());
    await cluster.soon(clients.with((clerk) => clerk.get(clients.key)));
    await clients.addSleeper();
  };
  return {
    ...clients.workload,
    changes,
    events: makeEvents(),
    async setUp() {
      await clients.open();
      await clients.writeAll();
      if (!isPlain && rivals !== 'race') await leaveFormerOwners();
      else if (random.chance(0.5)) await cluster.changed(changes.move());
      if (recovers) await interrupt(changes, random.int(1, 6));
      if (rivals === undefined) return;
      rival = changes.inCharge;
      await cluster.changed(changes.takeOver());
    },
    act(reach) {
      const onCall = () => {
        let watched: SimNode | undefined = changes.inCharge.node;
        watchRpcs(store, ({ from }) => from === watched, reach);
        return () => {
          watched = undefined;
        };
      };
      return recovers ? changes.takeOver(onCall) : changes.move({ onCall });
    },
    soon: (calls) => (changes.mayMove() ? cluster.soon(calls) : cluster.changed(calls)),
    async settle() {
      if (rivals === 'race') await cluster.sleep(random.between(0, RACE_MS));
      resumeRival();
      await changes.settle();
      cluster.release();
    },
    async readBack() {
      await cluster.changed(changes.configs.query(changes.inCharge));
      await clients.readBack();
      if (random.chance(0.7)) return;
      run.tell('the shards move once more');
      await cluster.changed(changes.move());
      await clients.readBack();
    },
  };
}

/** A new clerk begins a put, and the present configuration is slow to reach it. @returns what lets it go on. */
async function holdPut(cluster: Shardkv1Cluster, key: string, run: PointRun): Promise<() => Promise<unknown>> {
  const clerk = cluster.clerk();
  cluster.holdOnLinks({ kind: 'reply', from: cluster.configServer, to: clerk.node, count: 1 });
  const put = clerk.put(key, 'from a slow clerk', 1);
  run.calls.add(put);
  await cluster.sleep(ARRIVAL_MS / 10);
  return () => {
    cluster.release(clerk.node);
    return run.attempt(put);
  };
}

/** Begins a change, and crashes its controller when that has sent so many requests to the groups' leaders. */
async function interrupt(changes: Changes, steps: number): Promise<void> {
  const { cluster, store, inCharge } = changes;
  let left = steps;
  watchRpcs(
    store,
    (rpc) => rpc.from === inCharge.node && changes.isStep(rpc),
    () => {
      if (--left === 0) cluster.world.scheduler.scheduleTask(0, () => changes.crash());
    },
  );
  await cluster.changed(changes.move());
  left = 0;
  await cluster.sleep(ARRIVAL_MS);
}

/** The request leaves before the crash. A crash before it leaves is the same as one after the request before. */
export const crashedController: PointFault<OneChange> = {
  what: 'the controller crashes',
  async strike(_point, workload, run) {
    const { changes, cluster, events } = workload;
    await cluster.sleep(0);
    if (!changes.crash()) return;
    await cluster.sleep(ARRIVAL_MS);
    await run.meanwhile({ events });
    run.tell('a new controller takes over');
    run.calls.add(changes.takeOver());
  },
};

/** A controller stalls with one shard frozen, and a clerk uses two other shards of that group. */
export function stalledMove(run: PointRun): SmallWorkload {
  const changes = new Changes(run);
  const clients = new StoreClients(changes.store, run);
  const waits = (withinMs: number) => new PropertyViolated(unaffectedShards, changes.cluster.waitingClerk(withinMs));
  return {
    ...clients.workload,
    async setUp() {
      await clients.open();
      await clients.writeAll();
      const finishMove = await changes.beginMove(clients.key);
      for (const key of clients.otherKeys) await awaitAnswer(run.world, clients.write(key), waits);
      await finishMove();
    },
    act: () => changes.cluster.sleep(0),
  };
}
