import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { PreparedTest } from '../../testkit/lab-test/lab-test.ts';
import { Draws, someOf } from '../../testkit/search/draws.ts';
import { Nemesis } from '../../testkit/search/nemesis.ts';
import { type Aim, CRASH_POINT_MS, type SearchFault } from '../../testkit/search/search-faults.ts';
import { Calls } from '../../testkit/search/services/calls.ts';
import { disturb, drawLosses } from '../../testkit/search/services/rounds.ts';
import { AddedRun, type AddedTest } from './added-run.ts';
import { UNDER_WAY_MS } from './workload.ts';

/** The checker has to try the orders of the operations with the lab's own model. */
const OPERATIONS_MAX = 40;

/** Rounds of the search's faults. After each round all calls must return, and the model must explain their results. */
export function prepareRandomFaults(world: World, test: AddedTest): PreparedTest {
  const { duplicates = true, recoveryMs } = test.faults;
  const workload = new AddedRun(world, test);
  const { cluster, mortal } = workload;
  const draws = new Draws(world);
  const { random } = draws;
  const clerks = Array.from({ length: draws.clients([2, 4]) }, () => cluster.clerk());
  const calls = new Calls();
  const busy = new Set<SimNode>();
  let operations = 0;

  function work(): void {
    const idle = clerks.filter((clerk) => !busy.has(clerk));
    for (const clerk of idle.length > 0 && operations < OPERATIONS_MAX ? someOf(random, idle) : []) {
      operations++;
      busy.add(clerk);
      calls.add(workload.operate(clerk).then(() => busy.delete(clerk)));
    }
  }

  const victim = ({ node }: Pick<Aim, 'node'>): SimNode => (mortal.includes(node) ? node : random.pick(mortal));
  const crashWithinStep = (node: SimNode): void => {
    const after = random.pick(['send', 'reply', 'reply', 'persist'] as const);
    cluster.crashAfter(node, after, { skip: random.int(0, 1), withinMs: CRASH_POINT_MS });
  };
  const crashes: Record<string, SearchFault> = {
    crash(aim) {
      cluster.crash(victim(aim));
      return () => workload.restartCrashed();
    },
    restart: (aim) => void cluster.restart(victim(aim)),
    'restart several': () => void cluster.restart(...(random.chance(0.5) ? mortal : someOf(random, mortal))),
    'crash between effects'(aim) {
      crashWithinStep(victim(aim));
      return () => workload.restartCrashed();
    },
  };
  const nemesis = new Nemesis(cluster, {
    servers: () => cluster.servers,
    clients: () => clerks,
    duplicates,
    ...(duplicates && { staleShare: 0.3 }),
    ownFaults: {
      isolate: ({ node, outsiders }) => cluster.cutBothWays([node], outsiders),
      'cut off from the servers': ({ node }) => cluster.cutBothWays([node], others(node)),
      pause: ({ node }) => cluster.pause(node),
      ...(mortal.length > 0 && recoveryMs === undefined && crashes),
    },
  });
  const others = (node: SimNode): SimNode[] => cluster.servers.filter((server) => server !== node);

  async function mixFaults(): Promise<void> {
    drawLosses(cluster, draws, world.nodes, world.nodes);
    await disturb(cluster, nemesis, { load: { work }, events: random.pick([100, 300, 700]) });
    await nemesis.heal();
  }

  async function crashOne(downMs: number): Promise<void> {
    await cluster.sleep(UNDER_WAY_MS);
    await workload.recover();
    work();
    const trigger = await nemesis.triggers.next(nemesis.triggers.draw(), CRASH_POINT_MS);
    const node = victim(trigger ?? { node: random.pick(mortal) });
    if (random.chance(0.5)) cluster.crash(node);
    else {
      crashWithinStep(node);
      work();
      await cluster.sleep(CRASH_POINT_MS);
    }
    await cluster.sleep(downMs);
    work();
    workload.restartCrashed();
    if (downMs === 0) await workload.recover();
  }

  async function play(): Promise<void> {
    await workload.begin();
    for (let rounds = random.int(1, 3); rounds > 0; rounds--) {
      const crashesOne = recoveryMs !== undefined && mortal.length > 0 && random.chance(0.5);
      await (crashesOne ? crashOne(random.pick([0, recoveryMs])) : mixFaults());
      workload.restartCrashed();
      await workload.soon(calls.returned());
      if (recoveryMs === undefined && random.chance(0.3)) cluster.restart(...mortal);
      await workload.readBack();
    }
    await workload.end();
  }

  return { ...workload.observed, run: () => calls.during(play()) };
}
