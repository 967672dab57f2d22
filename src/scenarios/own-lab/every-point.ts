import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import { atEveryPoint } from '../../testkit/fault-points/at-every-point.ts';
import { HANDLED_MS, lateRequest, MESSAGE_FAULTS } from '../../testkit/fault-points/message-faults.ts';
import {
  type DrawnEvent,
  type Point,
  type PointFault,
  type PointRun,
  type SmallWorkload,
  watchRpcs,
} from '../../testkit/fault-points/small-workload.ts';
import type { PreparedTest, ShortRuns } from '../../testkit/lab-test/lab-test.ts';
import { someOf } from '../../testkit/search/draws.ts';
import { AddedRun, type AddedTest } from './added-run.ts';
import { ruleOf } from './record.ts';
import { ruleOfAddedTests } from './specified-rules.ts';

/** Each needs a new world. They catch simple mistakes, and tell them more clearly than random faults do. */
const RUNS = 20;
/** Most designs have noticed by then that a node is gone. */
const FAILOVER_MS = 2_000;

interface OwnWorkload extends SmallWorkload {
  own: AddedRun;
}

/** A few operations without faults, which come before the short runs. */
export function prepareCalm(world: World, test: AddedTest): PreparedTest {
  const workload = new AddedRun(world, test);
  const { cluster } = workload;
  const run = async (): Promise<void> => {
    await workload.begin();
    await workload.soon(Promise.all([1, 2].map(() => workload.operate(cluster.clerk(), 3))));
    await workload.readBack();
    await workload.end();
  };
  return { ...workload.observed, run };
}

/** Each RPC that is sent during a clerk's operation is a point. */
export function everyPoint(test: AddedTest): ShortRuns {
  const messageFaults =
    test.lab.network === 'fifo'
      ? [STALL]
      : MESSAGE_FAULTS.filter((fault) => fault !== lateRequest || test.faults.duplicates !== false);
  return atEveryPoint<OwnWorkload>({
    what: 'a clerk makes an operation',
    property: ruleOf(test.lab, ruleOfAddedTests(test.lab)),
    workload: (run) => smallWorkload(run, test),
    faults: [...messageFaults, ISOLATION, crashOf('sender', test), crashOf('receiver', test)],
    runs: RUNS,
  });
}

function smallWorkload(run: PointRun, test: AddedTest): OwnWorkload {
  const own = new AddedRun(run.world, test);
  const { cluster, mortal } = own;
  const clerk = cluster.clerk();
  const rival: DrawnEvent = {
    what: 'another clerk makes some operations',
    happen: () => run.attempt(own.operate(cluster.clerk(), run.random.int(1, 3))),
  };
  // It may still turn to a leader that has been replaced, which no new clerk would.
  const veteran = cluster.clerk();
  const returns: DrawnEvent = {
    what: 'a clerk from before the fault makes some operations',
    happen: () => run.attempt(own.operate(veteran, run.random.int(1, 3))),
  };
  const restart: DrawnEvent = {
    what: 'servers restart',
    chance: 0.5,
    disturbsServers: true,
    isPossible: () => mortal.length > 0 && test.faults.recoveryMs === undefined,
    happen: async () => cluster.restart(...(run.random.chance(0.5) ? mortal : someOf(run.random, mortal))),
  };
  const workload: OwnWorkload = {
    own,
    cluster,
    observed: own.observed,
    groups: () => [],
    events: [
      { what: 'two seconds pass', chance: 0.5, happen: () => cluster.sleep(FAILOVER_MS) },
      rival,
      returns,
      restart,
    ],
    async setUp() {
      await own.begin();
      // In some labs, the first operation decides everything.
      const count = run.random.pick([0, 0, 1, 3]);
      await own.soon(own.operate(clerk, count));
      await own.soon(own.operate(veteran, Math.min(count, 1)));
    },
    async act(reach) {
      let isActing = true;
      watchRpcs(workload, () => isActing, reach);
      await own.operate(clerk);
      isActing = false;
    },
    soon: (calls) => own.soon(calls),
    async readBack() {
      await own.readBack();
      await own.end();
    },
  };
  return workload;
}

/** On an ordered channel, a cut loses nothing. */
const STALL: PointFault<OwnWorkload> = {
  what: 'the request is delayed, with all later messages on its link',
  async strike({ node, server = node }, workload, run) {
    const { stop } = workload.cluster.cut({ from: node, to: server });
    await workload.cluster.sleep(HANDLED_MS);
    await run.meanwhile(workload);
    stop();
  },
};

const ISOLATION: PointFault<OwnWorkload> = {
  what: 'the receiver is cut off from the other servers',
  async strike({ node, server = node }, workload, run) {
    const { cluster } = workload.own;
    const reconnect = cluster.cutBothWays(
      [server],
      cluster.servers.filter((other) => other !== server),
    );
    await cluster.sleep(HANDLED_MS);
    await run.meanwhile(workload);
    reconnect();
  },
};

function crashOf(end: 'sender' | 'receiver', { faults: { crash = [] } }: AddedTest): PointFault<OwnWorkload> {
  const nodeAt = ({ node, server = node }: Point): SimNode => (end === 'sender' ? node : server);
  return {
    what: end === 'sender' ? 'the sender crashes' : 'the receiver crashes right after its reply',
    fits: (point) => crash.includes(nodeAt(point).kind),
    async strike(point, workload, run) {
      const { cluster } = workload;
      cluster.crashAfter(nodeAt(point), end === 'sender' ? 'send' : 'reply', { withinMs: HANDLED_MS });
      await cluster.sleep(HANDLED_MS);
      await run.meanwhile(workload);
      workload.own.restartCrashed();
    },
  };
}
