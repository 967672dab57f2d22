import type { World } from '../../harness/world.ts';
import type { MessageFilter, Random, Simulation } from '../../sdk/scenario.ts';
import { within } from '../../testkit/lab-test/within.ts';
import { ANSWER_MS } from '../../testkit/servers/await-answer.ts';
import { expectValue } from '../expect-value.ts';
import { Mistake } from '../mistake.ts';
import type { Context } from '../play/context.ts';
import { ScenarioPromise } from '../realms/bridge.ts';

const POLL_MS = 10;

/** @param lastingFault excuses a condition that never holds. */
export function simulationVerbs(context: Context, lastingFault: () => string | undefined): Simulation {
  const { driver, filters, waits } = context;
  const { world, bridge } = driver;
  const nextStep = stepWaiter(world);

  /** It has callbacks, because a further promise would change the order of concurrent calls. */
  function poll(condition: () => unknown, deadlineMs: number, onEnd: (holds: boolean) => void): void {
    const answer = bridge.enter('check', condition);
    const isAsync = answer instanceof ScenarioPromise;
    const onAnswer = (holds: unknown): void => {
      if (holds || world.nowMs >= deadlineMs) onEnd(Boolean(holds));
      else
        void (isAsync ? world.sleep(POLL_MS) : within(world, POLL_MS, nextStep())).then(() =>
          poll(condition, deadlineMs, onEnd),
        );
    };
    if (isAsync) bridge.enter('watch', answer, onAnswer);
    else void Promise.resolve(answer).then(onAnswer);
  }

  return {
    random: driver.strict('random', randomVerbs(world)),
    sleep: driver.wait('sleep', (_, ms: number) => context.cluster.sleep(duration(ms))),
    until: driver.wait('until', (call, condition: () => unknown, withinMs: number = ANSWER_MS) => {
      expectValue(typeof condition === 'function', 'a function that checks the condition', condition);
      const deadlineMs = world.nowMs + duration(withinMs);
      waits.deadlines.set(call, deadlineMs);
      const judge = (): Promise<never> => {
        const message = `the test’s condition did not come true within ${withinMs / 1000} s`;
        const doubt = bridge.enter('doubt', condition, call);
        const failure = Array.isArray(doubt)
          ? new Mistake(String(doubt[0]), String(doubt[1]))
          : driver.failedAssertion({ message, expected: '', actual: '' });
        const attempt = async (): Promise<void> => {
          const ms = Math.max(withinMs, ANSWER_MS);
          if (!(await within(world, ms, new Promise((resolve) => poll(condition, world.nowMs + ms, resolve)))))
            throw failure;
        };
        return waits.judge(call, { lastingFault, attempt }, failure);
      };
      return new Promise<void>((resolve) =>
        poll(condition, deadlineMs, (holds) => resolve(holds ? undefined : judge())),
      );
    }),
    completes: driver.wait('completes', async (_, operation: unknown, withinMs: number) => {
      expectValue(operation instanceof ScenarioPromise, 'the promise of an operation, without `await`', operation);
      const done = new Promise<true>((resolve) => bridge.enter('watch', operation, () => resolve(true)));
      const isDone = await within(world, duration(withinMs), done);
      if (!isDone) driver.allowHang(operation);
      return isDone ?? false;
    }),
    hold: driver.action((given: MessageFilter) => {
      const filter = filters.add('hold', given);
      return driver.strict('the result of hold()', {
        messages: filter.messages,
        release: driver.action(() => filter.end()),
      });
    }),
  };
}

export function duration(ms: number): number {
  expectValue(Number.isFinite(ms) && ms >= 0, 'a number of milliseconds', ms);
  return ms;
}

/** Makes a function that waits for the end of any node's next step. */
function stepWaiter(world: World): () => Promise<void> {
  const waiting: (() => void)[] = [];
  world.observers.add({
    onStepEnd() {
      if (waiting.length === 0) return;
      for (const resolve of waiting.splice(0)) resolve();
      world.wakeDriver();
    },
  });
  return () => new Promise((resolve) => waiting.push(resolve));
}

export function randomVerbs(world: World, name: string = 'scenario'): Random {
  const stream = world.stream(name);
  return {
    int(min, max) {
      expectValue(Number.isInteger(min) && Number.isInteger(max) && min <= max, 'a minimum and a maximum', [min, max]);
      return stream.int(min, max);
    },
    pick(items) {
      expectValue(Array.isArray(items) && items.length > 0, 'an array with at least one item', items);
      return stream.pick(items);
    },
    shuffle(items) {
      expectValue(Array.isArray(items), 'an array', items);
      return stream.shuffle(items);
    },
  };
}
