import type { Hold } from '../harness/nodes/hold.ts';
import type { TestRunner } from '../runner/execution/test-runner.ts';
import { tokenOf } from '../runner/execution/token.ts';
import type { FinishedRun, PlannedRun, RunResult } from '../runner/verdict/run-result.ts';
import { NO_DATA_RACE } from '../testkit/lab-test/data-races.ts';
import { type Remark, remark } from '../testkit/lab-test/remarks.ts';
import type { RunFailure } from '../testkit/lab-test/test-run.ts';
import { raceIn } from '../testkit/lab-test/test-run.ts';
import { withRemark } from '../testkit/lab-test/worded.ts';
import { mapFailures } from './explain/record-for.ts';

/** The events of all runs that one command repeats in search of harm. They take a second or two. */
const EVENTS_MAX = 20_000;
/** Runs that one race is tried in. */
const TRIES_MAX = 6;
/** A longer hold may make correct code miss a deadline, so only a crash or a violation of safety counts after it. */
const HARMLESS_MS = 100;

/**
 * Plays runs with a data race again, and holds the goroutine of the earlier access until the later one is over. If the test
 * then fails, the race's report says how.
 */
export async function addHarm(results: readonly FinishedRun[], runner: TestRunner): Promise<FinishedRun[]> {
  const harmed = [...results];
  const tries = new Map<string, number>();
  let eventsLeft = EVENTS_MAX;
  /** The first result with each race: the report shows that one. */
  const shownIn = new Map<string, number>();
  for (const [position, { plannedRun, run }] of results.entries()) {
    for (const race of racesOf(run).map(raceIn)) {
      if (race === undefined) continue;
      const { cause, swap } = race;
      if (!shownIn.has(cause)) shownIn.set(cause, position);
      const count = tries.get(cause) ?? 0;
      if (swap === undefined || count >= TRIES_MAX || run.events > eventsLeft || !isPlain(plannedRun, run)) continue;
      eventsLeft -= run.events;
      const harm = await harmOf(plannedRun, swap, runner);
      tries.set(cause, harm === undefined ? count + 1 : TRIES_MAX);
      const shown = shownIn.get(cause) ?? position;
      if (harm !== undefined) harmed[shown] = telling(harmed[shown]!, cause, harm);
    }
  }
  return harmed;
}

function racesOf({ failure, findings = [] }: RunResult): RunFailure[] {
  return [...(failure === null ? [] : [failure]), ...findings];
}

/** The run passes but for its races, and has no holds of its own. */
function isPlain({ variation }: PlannedRun, { failure }: RunResult): boolean {
  return (
    variation?.strategy === undefined &&
    variation?.holds === undefined &&
    (failure?.property ?? NO_DATA_RACE) === NO_DATA_RACE
  );
}

async function harmOf(plannedRun: PlannedRun, swap: Hold, runner: TestRunner): Promise<Remark | undefined> {
  const variation = { ...plannedRun.variation, holds: [swap] };
  const { status, failure, holds = [] } = (await runner.run({ ...plannedRun, variation, seeksRaces: false })).run;
  if (failure === null || failure.property === NO_DATA_RACE || holds.length === 0) return undefined;
  if (status === 'inconclusive' || status === 'harness-error') return undefined;
  if (swap.ms > HARMLESS_MS && failure.kind !== 'safety' && failure.kind !== 'crash') return undefined;
  return remark({
    kind: 'harmful-race',
    ms: swap.ms,
    at: swap.at,
    token: tokenOf(plannedRun),
    failure: failure.message,
  });
}

function telling(result: FinishedRun, cause: string, harm: Remark): FinishedRun {
  const told = (each: RunFailure) => (raceIn(each)?.cause === cause ? withRemark(each, harm) : each);
  return { ...result, run: mapFailures(result.run, told) };
}
