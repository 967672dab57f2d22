import { basename } from 'node:path';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { isPaused } from '../../harness/obstacles/majority.ts';
import type { Network } from '../../sdk/scenario.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import type { DeclaredLab, UserScenario } from '../../testkit/lab-test/user-scenario.ts';
import { jsonOf } from '../expect-value.ts';
import { Mistake } from '../mistake.ts';
import { SCENARIO_MS, type Setup } from '../play/context.ts';
import type { Call, Driver } from '../play/driver.ts';
import { brokenBy } from '../play/verdicts.ts';
import { nodes as anyNodes, expose } from '../verbs/expose.ts';
import { CHECKED_OPERATIONS, oneAtATime } from '../verbs/lab-verbs.ts';
import { setupOf } from '../verbs/setup.ts';
import { randomVerbs } from '../verbs/simulation-verbs.ts';
import { changeVerb } from './change-verb.ts';
import { OwnCluster } from './cluster.ts';
import { faultsByPart } from './definition.ts';
import { leaderVerb } from './leader-verb.ts';
import { ruleOf } from './record.ts';
import { type Repairs, Workload } from './workload.ts';
import { workloadVerbs } from './workload-verbs.ts';

/** The cluster of a test that a lecturer has written. */
export function ownLabSetup(driver: Driver, lab: DeclaredLab, { name, options }: UserScenario): Setup {
  const cluster = new OwnCluster(driver, lab, options);
  const workload = new Workload(cluster, driver.strict('random', randomVerbs(driver.world, 'draws')));
  const setup = setupAround(driver, workload);
  const { faults, meters } = setup.context;
  const { crash = [], recoveryMs } = faultsByPart(lab).get(basename(partOf(name))) ?? {};
  const repairs: Repairs = {
    end() {
      driver.world.removeCrashPoints();
      faults.canRestart = false;
      faults.endAll();
      cluster.resume(...cluster.clerks.filter(isPaused));
    },
    restart: (servers) => cluster.restart(...servers),
    mortal() {
      const restarted = cluster.servers.filter(({ isRestarted }) => isRestarted).map(({ kind }) => kind);
      const kinds = recoveryMs === undefined ? crash.filter((kind) => restarted.includes(kind)) : [];
      return cluster.servers.filter(({ kind }) => kinds.includes(kind));
    },
  };
  const budgetRule = ruleOf(lab, options.budgetRule ?? options.rule);
  // Other assertions of a test that measures say nothing about performance.
  const isOnlyOfBudget = (): boolean =>
    options.budgetRule === undefined && budgetRule.kind === 'performance' && (driver.isMeasuring || meters.hasBegun);
  meters.rule = budgetRule;
  meters.isBlocked = (clerk) => cluster.isBlocked(clerk);
  return {
    ...setup,
    after: () => workload.conclude(repairs),
    blame(words) {
      const rule = meters.isJustRead ? budgetRule : ruleOf(lab, isOnlyOfBudget() ? undefined : options.rule);
      return brokenBy(rule, words, cluster.lastSeen());
    },
  };
}

/** The verbs of a lecturer's lab, for a test or for a final check. */
export function setupAround(driver: Driver, workload: Workload): Setup {
  const { cluster } = workload;
  const { lab } = cluster;
  const setup = setupOf(driver, {
    cluster,
    groups: [cluster.servers],
    crashable: cluster.servers,
    ...(lab.limits?.testMs !== undefined && { limitMs: lab.limits.testMs }),
    probe: async () => {},
    judge: () => cluster.judge(),
    counts: () => ({ operations: cluster.history.completed }),
  });
  const { handles, waits } = setup.context;
  // Only the lab's author knows which faults correct code has to get past.
  waits.excusesHangs = false;
  driver.blameValue = (value) => cluster.code.values.blame(value, cluster.lastSeen());

  async function perform(call: Call, node: SimNode, args: string): Promise<unknown> {
    const answer = cluster.call(node, { method: call.verb, args });
    const lastingFault = () => (isPaused(node) ? `${node.spec.name} is paused` : undefined);
    if (node.spec.isClient) void workload.occupy(node, answer);
    const result = await cluster.soon(answer, {
      nodes: [node],
      patiently: (attempt) => waits.patiently(call, { attempt, lastingFault }),
      // The test cannot count on this call to end its faults.
      onBlocked: () => void waits.deadlines.set(call, Number.NEGATIVE_INFINITY),
    });
    if (node.spec.isClient && cluster.history.completed <= CHECKED_OPERATIONS) cluster.expectSpecified();
    return (
      result &&
      driver.fromStudent({ kind: 'result', returned: { node: node.spec.name, method: call.verb, args, result } })
    );
  }

  const turns = new Map<SimNode, ReturnType<typeof oneAtATime>>();
  function exclusively<Result>(clerk: SimNode, call: Call, operation: () => Promise<Result>): Promise<Result> {
    const turn = turns.get(clerk) ?? oneAtATime(clerk.spec.name);
    turns.set(clerk, turn);
    return turn(call, operation);
  }

  function remote(node: SimNode, methods: readonly string[] = []): object {
    const { name, isClient } = node.spec;
    const verbOf = (method: string) =>
      driver.wait(method, (call, ...given: unknown[]) => {
        if (!node.isAlive) throw new Mistake(`${method}() asks ${name}, which is down`, 'check isRunning first');
        const args = jsonOf(given, `the arguments of ${method}()`);
        return isClient ? exclusively(node, call, () => perform(call, node, args)) : perform(call, node, args);
      });
    return handles.add(node, Object.fromEntries(methods.map((method) => [method, verbOf(method)])));
  }

  const nodes = [...cluster.kinds].map(([kind, all]) => [
    kind,
    Object.freeze(all.map((node) => remote(node, lab.nodes[kind]?.methods))),
  ]);
  const verbs: object = {
    ...setup.verbs,
    // A clerk may play a part in the protocol, as a proposer does.
    ...expose(setup.context, cluster, { pause: { takesAll: anyNodes, gives() {} }, resume: { takesAll: anyNodes } }),
    ...workloadVerbs({
      context: setup.context,
      workload,
      limitMs: setup.limitMs ?? SCENARIO_MS,
      heal: (setup.verbs as Network).heal,
      verbs: () => driver.strict('the cluster', verbs),
      exclusively,
    }),
    leader: leaderVerb(setup.context, cluster.raftGroups),
    nextChange: changeVerb(setup.context, cluster),
    nodes: driver.strict('nodes', Object.fromEntries(nodes)),
    clerk: driver.action(() => {
      if (!lab.clerk) throw new Mistake('the lab has no clerk', "add the key 'clerk' to its definition");
      return remote(cluster.clerk(), lab.clerk.methods);
    }),
  };
  return { ...setup, verbs };
}
