import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { PreparedTest } from '../../testkit/lab-test/lab-test.ts';
import { Draws, someOf } from '../../testkit/search/draws.ts';
import { Nemesis } from '../../testkit/search/nemesis.ts';
import { type Aim, type SearchFault, TO_OUTSIDERS } from '../../testkit/search/search-faults.ts';
import { Calls } from '../../testkit/search/services/calls.ts';
import { disturb, drawLosses, ROUND_MS } from '../../testkit/search/services/rounds.ts';
import { CHANGED } from '../../testkit/search/triggers.ts';
import { excuseWaiting } from '../../testkit/servers/await-answer.ts';
import { AddedRun, type AddedTest } from './added-run.ts';
import { crashWithinStep, SingleCrashes } from './single-crashes.ts';

/** The checker has to try the orders of the operations with the lab's own model. */
const OPERATIONS_MAX = 40;
/** No round begins after so many events, and a round of handovers ends after as many. */
const RUN_EVENTS = 2_500;
const ROUNDS_MAX = 4;

/** Rounds of the search's faults. After each round all calls must return, and the model must explain their results. */
export function prepareRandomFaults(world: World, test: AddedTest): PreparedTest {
  const { lab, faults } = test;
  const { recoveryMs } = faults;
  const isOrdered = lab.network === 'fifo';
  const duplicates = !isOrdered && faults.duplicates !== false;
  const draws = new Draws(world);
  const { random } = draws;
  const workload = new AddedRun(world, test, drawCounts(test, draws, world));
  const { cluster } = workload;
  const clerks = Array.from({ length: lab.model ? draws.clients([3, 4]) : 0 }, () => cluster.clerk());
  const calls = new Calls();
  const busy = new Set<SimNode>();
  let operations = 0;
  /** Nodes have work of their own until then: for a round after the lab's `work` has returned, or always without one. */
  let busyUntilMs = Number.POSITIVE_INFINITY;

  function begin(chosen: readonly SimNode[], operate = (clerk: SimNode) => workload.operate(clerk)): void {
    for (const clerk of chosen) {
      if (busy.has(clerk) || !clerks.includes(clerk) || operations === OPERATIONS_MAX) continue;
      operations++;
      busy.add(clerk);
      calls.add(operate(clerk).then(() => busy.delete(clerk)));
    }
  }

  function work(): void {
    const idle = clerks.filter((clerk) => !busy.has(clerk));
    if (idle.length > 0) begin(someOf(random, idle));
  }

  const hasWork = (): boolean =>
    workload.isLabWorking || (lab.model ? operations < OPERATIONS_MAX : world.nowMs < busyUntilMs);
  const crashesFreely = workload.mortal.length > 0 && recoveryMs === undefined;
  const nemesis = new Nemesis(cluster, {
    servers: () => cluster.inService,
    clients: () => (lab.model ? clerks : cluster.clerks),
    duplicates,
    disturbsNetwork: !isOrdered,
    ...(duplicates && { staleShare: 0.3, keepsOld: true }),
    ownFaults: {
      isolate: ({ node, outsiders }) => cluster.cutBothWays([node], outsiders),
      'cut off from the servers': ({ node }) => cluster.cutBothWays([node], others(node)),
      pause: ({ node }) => cluster.pause(node),
      // On ordered channels, a cut only delays messages.
      ...(isOrdered && TO_OUTSIDERS),
      ...(crashesFreely && crashesIn(workload)),
    },
  });
  const others = (node: SimNode): SimNode[] => cluster.servers.filter((server) => server !== node);
  cluster.changes.listeners.add((node, field) => nemesis.triggers.fire({ kind: `${CHANGED}${field}`, node }));

  async function mixFaults(): Promise<void> {
    if (!isOrdered) drawLosses(cluster, draws, world.nodes, world.nodes);
    await disturb(cluster, nemesis, { load: { work }, events: random.pick([100, 300, 700]) });
  }

  async function handOver(): Promise<void> {
    if (!isOrdered && random.chance(0.2)) drawLosses(cluster, draws, cluster.servers, cluster.servers);
    const limit = nemesis.spent + RUN_EVENTS;
    await nemesis.handOver({
      mortal: crashesFreely ? workload.mortal : [],
      work: begin,
      read: (readers) => begin(readers, (clerk) => workload.readOne(clerk)),
      limitMs: ROUND_MS,
      isOver: () => nemesis.spent > limit || !hasWork(),
    });
  }

  async function play(): Promise<void> {
    const crashes = new SingleCrashes({ workload, nemesis, random, work });
    await workload.begin();
    const labsWork = workload.playWork().then(() => {
      if (faults.work) busyUntilMs = world.nowMs + ROUND_MS;
    });
    calls.watch(labsWork);
    const [crashShare, mixShare] = [random.pick([0, 0.3, 0.8]), random.pick([0, 0, 0.3, 0.8])];
    for (let round = 0; round < ROUNDS_MAX && hasWork() && nemesis.spent < RUN_EVENTS; round++) {
      if (crashes.isPossible && random.chance(crashShare)) await crashes.play();
      else {
        await (random.chance(mixShare) ? mixFaults() : handOver());
        await nemesis.heal();
        workload.restartCrashed();
        crashes.onFaultsEnded();
      }
      excuseWaiting(world, 0);
      await workload.soon(calls.returned(), { nodes: clerks });
      // A later write may hide a loss.
      if (hasWork() && random.chance(0.4)) await workload.readBack();
    }
    await labsWork;
    if (crashesFreely && random.chance(0.3)) cluster.restart(...workload.mortal);
    await workload.readBack();
    await workload.end();
  }

  return { ...workload.observed, run: () => calls.during(play()) };
}

/** `labs shrink` may ask for fewer servers, but gets only numbers that the lab allows. */
function drawCounts({ lab, faults }: AddedTest, { random }: Draws, { variation }: World): Record<string, number> {
  const drawn = Object.entries(lab.nodes).map(([kind, { count }]) => {
    const allowed = [...new Set([count, ...(faults.counts?.[kind] ?? [])])];
    const own = random.pick(allowed);
    return [kind, allowed.find((each) => each === variation.servers) ?? own];
  });
  return Object.fromEntries(drawn);
}

function crashesIn(workload: AddedRun): Record<string, SearchFault> {
  const { cluster } = workload;
  const onVictim =
    (strike: (victim: SimNode, aim: Aim) => void): SearchFault =>
    (aim) => {
      const { mortal } = workload;
      if (mortal.length > 0) strike(mortal.includes(aim.node) ? aim.node : aim.random.pick(mortal), aim);
      return () => workload.restartCrashed();
    };
  return {
    crash: onVictim((victim) => cluster.crash(victim)),
    restart: onVictim((victim) => cluster.restart(victim)),
    'restart several': onVictim((_, { random }) =>
      cluster.restart(...(random.chance(0.5) ? workload.mortal : someOf(random, workload.mortal))),
    ),
    'crash between effects': onVictim((victim, { random }) => crashWithinStep(workload, victim, random)),
  };
}
