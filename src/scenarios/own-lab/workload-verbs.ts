import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { isPaused } from '../../harness/obstacles/majority.ts';
import type { CrashOptions, WorkOptions } from '../../sdk/lab.ts';
import type { Network } from '../../sdk/scenario.ts';
import { expectFields, expectValue, type Fields } from '../expect-value.ts';
import { Mistake } from '../mistake.ts';
import type { Context } from '../play/context.ts';
import type { Call } from '../play/driver.ts';
import { ScenarioPromise } from '../realms/bridge.ts';
import { crashAtEachEffect } from './crash-at-each-effect.ts';
import { numberFrom } from './definition.ts';
import type { Workload } from './workload.ts';

const [COUNT_WORDS, isCount] = numberFrom(1, 20);
const WORK: Fields<WorkOptions<unknown>> = {
  clerks: [`an array of clerks, or ${COUNT_WORDS}`, (value) => Array.isArray(value) || isCount(value)],
  draws: numberFrom(1, 1_000),
};
const CRASH: Fields<CrashOptions> = { downMs: numberFrom(0, 60_000), recoveryMs: numberFrom(0, 60_000) };
/** The verbs after which a test goes on, whatever the clerks do. */
const TIMED = ['sleep', 'until', 'completes'];

interface Test {
  context: Context;
  workload: Workload;
  limitMs: number;
  heal: Network['heal'];
  /** All verbs of the test. */
  verbs(): object;
  /** @throws Mistake if the clerk is busy. */
  exclusively<Result>(clerk: SimNode, call: Call, operation: () => Promise<Result>): Promise<Result>;
}

/** The verbs by which a lecturer's own test does what the added tests do. */
export function workloadVerbs({ context, workload, limitMs, heal, verbs, exclusively }: Test): object {
  const { driver, handles, waits } = context;
  const { world, bridge } = driver;
  const { cluster } = workload;
  /** Lets the calls of a lab's function be judged, although the verb that has called it is pending, too. */
  const awaiting = async (call: Call, calls: Promise<unknown>): Promise<void> => {
    waits.deadlines.set(call, Number.NEGATIVE_INFINITY);
    await calls;
    waits.deadlines.delete(call);
  };

  async function work(call: Call, options: WorkOptions<unknown> = {}): Promise<void> {
    expectFields(options, WORK);
    if (!cluster.lab.model) throw new Mistake('work() needs a model that draws operations', "add the key 'model'");
    const { clerks: given = 3, draws = 5 } = options;
    const clerks =
      typeof given === 'number'
        ? Array.from({ length: given }, () => cluster.clerk())
        : handles.nodesOf(given, 'clerk', cluster.clerks);
    const all = Promise.all(clerks.map((clerk) => exclusively(clerk, call, () => workload.operate(clerk, draws))));
    const isOver = () => ![...driver.pending].some(({ verb }) => TIMED.includes(verb));
    const lastingFault = () => clerks.find(isPaused)?.spec.name.concat(' is paused');
    await workload.soon(
      all,
      { nodes: clerks, patiently: (attempt) => waits.patiently(call, { attempt, lastingFault }) },
      isOver,
    );
    cluster.expectSpecified();
  }

  async function crashAtEach(
    call: Call,
    given: unknown,
    operation: unknown,
    options: CrashOptions = {},
  ): Promise<void> {
    const servers = handles.nodesOf([given].flat(), 'server', cluster.servers);
    expectValue(typeof operation === 'function', 'an async function that makes the operation', operation);
    expectFields(options, CRASH);
    const begin = (round: number) => {
      const promise = bridge.enter('ask', operation, round);
      if (!(promise instanceof ScenarioPromise))
        throw new Mistake('the operation of crashAtEachEffect() returns no promise', 'make the function async');
      const returned = new Promise((resolve) => bridge.enter('watch', promise, () => resolve(undefined)));
      return () => awaiting(call, returned);
    };
    const { downMs = 500, recoveryMs = 0 } = options;
    // A slow solution gets fewer crashes, and leaves the rest of the test its time.
    const untilMs = (world.nowMs + limitMs) / 2;
    await crashAtEachEffect(context.cluster, { servers, downMs, recoveryMs, untilMs, begin });
  }

  let isChecking = false;
  async function finalCheck(call: Call): Promise<void> {
    if (isChecking) throw new Mistake('finalCheck() is called during a final check');
    if (workload.isLabWorking)
      throw new Mistake(
        'finalCheck() is called in work(), while faults strike',
        'leave it out: the final checks follow by themselves',
      );
    isChecking = true;
    const { mayOmit } = cluster.faults;
    // `labs shrink` must not make a final check fail by leaving out a repair.
    cluster.faults.mayOmit = () => false;
    heal();
    context.faults.repairServers();
    cluster.resume(...cluster.clerks.filter(isPaused));
    world.removeCrashPoints();
    cluster.makeReliable();
    cluster.faults.mayOmit = mayOmit;
    await workload.rest();
    await workload.readBack();
    await awaiting(call, workload.checkFinally(verbs));
    isChecking = false;
  }

  const history = () =>
    cluster.history.operations().map(({ clientId, input: { method, args }, output, callAt, returnAt }) => {
      const returned = output === undefined ? undefined : { node: String(clientId), method, args, result: output };
      return driver.strict('a call', {
        clerk: clientId,
        method,
        args: driver.json(args),
        result: returned && driver.fromStudent({ kind: 'result', returned }),
        calledAtMs: callAt,
        returnedAtMs: returnAt,
      });
    });

  return {
    work: driver.wait('work', work),
    crashAtEachEffect: driver.wait('crashAtEachEffect', crashAtEach),
    finalCheck: driver.wait('finalCheck', finalCheck),
    history: driver.action(history),
  };
}
