import type { World } from '../../harness/world.ts';
import type { MessageFilter, Random, Simulation } from '../../sdk/scenario.ts';
import { within } from '../../testkit/lab-test/within.ts';
import { ANSWER_MS } from '../../testkit/servers/await-answer.ts';
import { expectValue } from '../mistake.ts';
import type { Context } from '../play/context.ts';
import type { Obstacle } from '../play/driver.ts';
import { blockedWait, failedAssertion } from '../play/verdicts.ts';

const POLL_MS = 10;

/** @param obstacle excuses a condition that never holds. */
export function simulationVerbs(context: Context, obstacle: Obstacle): Simulation {
  const { driver, filters } = context;
  const { world } = driver;
  const nextStep = stepWaiter(world);
  const onThrown = (error: unknown): true => {
    driver.onThrown(error);
    return true;
  };
  return {
    random: driver.strict('random', randomVerbs(world)),
    sleep: driver.wait('sleep', (_, ms: number) => world.sleep(duration(ms))),
    until: driver.wait('until', async (_, condition: () => unknown, withinMs: number = ANSWER_MS) => {
      expectValue(typeof condition === 'function', 'a function that checks the condition', condition);
      const deadlineMs = world.nowMs + duration(withinMs);
      for (let isAsync = false; ; await (isAsync ? world.sleep(POLL_MS) : within(world, POLL_MS, nextStep()))) {
        try {
          const answer = condition();
          isAsync = answer instanceof Promise;
          if (await answer) return;
        } catch (error) {
          return driver.onThrown(error);
        }
        if (world.nowMs >= deadlineMs) break;
      }
      const excuse = obstacle() ?? driver.obstacleOfPending();
      if (excuse !== undefined) throw blockedWait('until', excuse);
      // Only its author knows whether the condition needs the filtered messages.
      const filter = filters.obstacle();
      const message = `the scenario’s condition did not come true within ${withinMs / 1000} s${filter ? `; ${filter}` : ''}`;
      throw failedAssertion(world, { message, expected: '', actual: '' });
    }),
    completes: driver.wait('completes', async (_, operation: Promise<unknown>, withinMs: number) => {
      expectValue(operation instanceof Promise, 'the promise of an operation, without `await`', operation);
      const isDone = await within(
        world,
        duration(withinMs),
        operation.then(() => true, onThrown),
      );
      if (!isDone) driver.allowHang(operation);
      return isDone ?? false;
    }),
    hold: driver.action((filter: MessageFilter) => {
      const { messages, end } = filters.add('hold', filter);
      return driver.strict('the result of hold()', { messages, release: driver.action(end) });
    }),
  };
}

function duration(ms: number): number {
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

function randomVerbs(world: World): Random {
  const stream = world.stream('scenario');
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
      return stream.shuffled(items);
    },
  };
}
