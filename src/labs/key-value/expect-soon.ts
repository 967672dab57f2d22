import type { PendingCall } from '../../checker/kv-history.ts';
import type { World } from '../../harness/world.ts';
import { type Property, PropertyViolated } from '../lab-test/failure.ts';
import { within } from '../lab-test/within.ts';
import type { AnswerLog } from '../servers/answer-log.ts';

/** Retries, elections and migrations fit in, and servers that give up waiting only after seconds. */
const PROGRESS_MS = 30_000;

/** The clients whose operation is awaited. */
export interface Expectation {
  world: World;
  history: { readonly pending: readonly PendingCall<{ op: string; key: string }>[] };
  answers: AnswerLog;
  /** The property that does not hold when a client waits for too long. */
  property: Property;
  /** The condition under which operations complete; absent: a majority of the servers can talk. */
  while?: string;
  withinMs?: number;
}

/** Waits for something that clients do and nothing hinders. @throws PropertyViolated when it takes too long. */
export async function expectSoon<T>(promise: Promise<T>, expectation: Expectation): Promise<T> {
  const { world, history, answers, property, withinMs = PROGRESS_MS } = expectation;
  const condition = expectation.while ?? 'a majority of the servers can communicate';
  const done = promise.then((value) => ({ value }));
  const result = await within(world, withinMs, done);
  if (result !== undefined) return result.value;
  const [first] = history.pending;
  throw new PropertyViolated(property, {
    message: first === undefined ? 'the clients did not finish' : `${first.client} has been waiting for too long`,
    expected: `every operation completes within ${withinMs / 1000} s while ${condition}`,
    evidence: first === undefined ? [] : answers.waitOf(first.client),
    actual:
      first === undefined
        ? 'the clients are still busy'
        : `${first.client} called ${first.input.op}(${JSON.stringify(first.input.key)}) at ${first.calledAtMs.toFixed(1)} ms and has no answer at ${world.nowMs.toFixed(1)} ms`,
  });
}
