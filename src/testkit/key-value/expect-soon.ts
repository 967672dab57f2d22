import type { PendingCall } from '../../checker/kv-history.ts';
import type { Rule } from '../../contract/contract.ts';
import type { World } from '../../harness/world.ts';
import { PropertyViolated } from '../lab-test/failure.ts';
import { timedOut } from '../lab-test/hangs.ts';
import { within } from '../lab-test/within.ts';
import type { AnswerLog } from '../servers/answer-log.ts';
import { awaitAnswer } from '../servers/await-answer.ts';

/** The clients whose operation is awaited. */
export interface Expectation {
  world: World;
  history: { readonly pending: readonly PendingCall<{ op: string; key: string }>[] };
  answers: AnswerLog;
  /** The property that does not hold when a client waits for too long. */
  property: Rule;
  /** The condition under which operations complete; absent: a majority of the servers can talk. */
  while?: string;
  /** A limit that the test itself sets. Absent: see {@link awaitAnswer}. */
  withinMs?: number;
}

/** Waits for something that clients do and nothing hinders. @throws PropertyViolated when it takes too long. */
export async function expectSoon<T>(promise: Promise<T>, expectation: Expectation): Promise<T> {
  const { world, withinMs } = expectation;
  if (withinMs === undefined) return awaitAnswer(world, promise, (ms) => tooLate(expectation, `${ms / 1000} s`));
  const done = promise.then((value) => ({ value }));
  const result = await within(world, withinMs, done);
  if (result !== undefined) return result.value;
  throw timedOut(world, tooLate(expectation, `${withinMs / 1000} s`), () => expectSoon(promise, expectation));
}

function tooLate(expectation: Expectation, limit: string): PropertyViolated {
  const { world, history, answers, property } = expectation;
  const condition = expectation.while ?? 'a majority of the servers can communicate';
  const [first] = history.pending;
  return new PropertyViolated(property, {
    message: first === undefined ? 'the clients did not finish' : `${first.client} has been waiting for too long`,
    expected: `every operation completes within ${limit} while ${condition}`,
    evidence: first === undefined ? [] : answers.waitOf(first.client),
    actual:
      first === undefined
        ? 'the clients are still busy'
        : `${first.client} called ${first.input.op}(${JSON.stringify(first.input.key)}) at ${first.calledAtMs.toFixed(1)} ms and has no answer at ${world.nowMs.toFixed(1)} ms`,
  });
}
