import type { Rule } from '../../base/contract.ts';
import type { PendingCall } from '../../checker/kv-history.ts';
import type { World } from '../../harness/world.ts';
import { PropertyViolated } from '../lab-test/failure.ts';
import { timedOut } from '../lab-test/hangs.ts';
import { type Observation, waitingCall } from '../lab-test/observations/observation.ts';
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
  /** A limit that the test itself sets. Absent: see {@link awaitAnswer}. */
  withinMs?: number | undefined;
}

/** Waits for something that clients do and nothing hinders. @throws PropertyViolated when it takes too long. */
export async function expectSoon<T>(promise: Promise<T>, expectation: Expectation): Promise<T> {
  const { world, withinMs } = expectation;
  if (withinMs === undefined) return awaitAnswer(world, promise, (ms) => tooLate(expectation, ms));
  const done = promise.then((value) => ({ value }));
  const result = await within(world, withinMs, done);
  if (result !== undefined) return result.value;
  throw timedOut(world, tooLate(expectation, withinMs), () => expectSoon(promise, expectation));
}

function tooLate({ world, history, answers, property }: Expectation, withinMs: number): PropertyViolated {
  const client = history.pending[0]?.client;
  const evidence = client === undefined ? [] : answers.waitOf(client);
  return new PropertyViolated(property, { ...unfinished(world, client, withinMs), evidence });
}

/** The call of a client if it has taken up most of the time that the test has waited. Otherwise no single call is at fault. */
export function unfinished(world: World, client: string | undefined, withinMs: number): Observation {
  const waiting = world.pendingCalls.filter(
    ({ node, sinceMs }) => node.spec.name === client && world.nowMs - sinceMs > withinMs / 2,
  );
  const nodes = waiting.map(({ node }) => node);
  return waitingCall(world, nodes, withinMs) ?? { kind: 'clients-busy', withinMs };
}
