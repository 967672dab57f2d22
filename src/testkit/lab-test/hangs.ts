import { endObstacles, type Obstacle, obstaclesIn } from '../../harness/obstacles/obstacles.ts';
import { BudgetExceeded } from '../../harness/simulation/budget.ts';
import type { World } from '../../harness/world.ts';
import { unreliableNetwork } from '../contract/network.ts';
import { agreement } from '../raft/contract.ts';
import { PropertyViolated } from './failure.ts';
import type { FinalPhase } from './final-phase.ts';
import type { LabTest, ProgressUnder } from './lab-test.ts';

/** Going on without a minority is the purpose of a Raft group, so that is a subject of every test that has one. */
const IN_EVERY_TEST: ProgressUnder = { minority: agreement };

/** The declaration of a test whose network is unreliable from beginning to end. */
export const DESPITE_LOSSES: ProgressUnder = { unreliableNetwork };

/** At the end of a test's time, a call that is this old hangs. Younger ones only show that the code is slow. */
const HANGING_MS = 10_000;
const POLL_MS = 100;
/** Longer than any single wait. */
const EXPERIMENT_MS = 600_000;

/** A wait that has timed out. */
interface Hang {
  /** The faults that were in force at that moment. */
  obstacles: readonly Obstacle[];
  /** Waits for as long once more, and rejects if that is not enough. */
  again(): Promise<unknown>;
}

const hangs = new WeakMap<PropertyViolated, Hang>();

/** Marks a violation as the end of a wait that can be repeated. */
export function timedOut(world: World, violation: PropertyViolated, again: Hang['again']): PropertyViolated {
  if (isOfLiveness(violation)) hangs.set(violation, { obstacles: obstaclesIn(world), again });
  return violation;
}

export function isOfLiveness(error: unknown): error is PropertyViolated {
  return error instanceof PropertyViolated && error.property.kind === 'liveness';
}

/**
 * Judges a hang in a stricter test by experiment. A run only notes the faults that may excuse its hang. The judge then asks for
 * the same run with `waitsAgain`, which ends these faults, and passes if the wait ends then. The faults under which the test
 * demands progress stay, so code that waits for their end still fails.
 *
 * @returns undefined unless faults may excuse the error. `excuse` names them, and `waitAgain` rejects if the hang outlasts them.
 */
export function hangExperiment(
  error: unknown,
  world: World,
  test: LabTest,
  phase: FinalPhase,
): { excuse: string; waitAgain(): Promise<void> } | undefined {
  const declared = { ...IN_EVERY_TEST, ...test.progressUnder };
  const isUndeclared = ({ kind }: Obstacle) => declared[kind] === undefined || !world.demands(declared[kind]);
  const hang = isStricter(test, phase) ? hangBehind(error, world) : undefined;
  const excuses = hang?.obstacles.filter(isUndeclared) ?? [];
  if (hang === undefined || excuses.length === 0) return undefined;
  return {
    excuse: excuses.map(({ text }) => text).join('; '),
    async waitAgain() {
      world.budget.limits.virtualMs = Math.ceil(world.nowMs) + EXPERIMENT_MS;
      world.budget.limits.events += world.event;
      world.budget.limits.bytes += world.budget.bytes;
      endObstacles(world, obstaclesIn(world).filter(isUndeclared));
      await world.run(hang.again).catch((next: unknown) => {
        throw isOfLiveness(next) || next instanceof BudgetExceeded ? error : next;
      });
    },
  };
}

/** The course's tests demand what they wait for. The search, scenarios, jobs and standalone programs allow for their faults themselves. */
function isStricter({ kind, isExtra, entry }: LabTest, phase: FinalPhase): boolean {
  const hasOwnLimits = kind !== 'built-in' || entry.isOnOneMachine || entry.standalone !== undefined;
  return !hasOwnLimits && (isExtra || phase.hasBegun);
}

function hangBehind(error: unknown, world: World): Hang | undefined {
  if (error instanceof PropertyViolated) return hangs.get(error);
  if (!(error instanceof BudgetExceeded && error.status === 'timeout') || world.variation.endAtMs !== undefined)
    return undefined;
  const hanging = world.pendingCalls.filter(({ sinceMs }) => world.nowMs - sinceMs >= HANGING_MS);
  const again = async () => {
    while (world.pendingCalls.some((call) => hanging.includes(call))) await world.sleep(POLL_MS);
  };
  return hanging.length === 0 ? undefined : { obstacles: obstaclesIn(world), again };
}
