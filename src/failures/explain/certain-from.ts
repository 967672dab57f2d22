import type { RunResult } from '../../execution/run-result.ts';
import type { Continuation } from '../../harness/variation.ts';
import type { RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';

/** Futures that must all fail. With one or two of them the search goes astray once in six times. */
const FUTURES = 5;
/** A search ends without a result after so many runs, or so many events in all of them. */
const RUNS_MAX = 60;
const EVENTS_MAX = 80_000;
/** A search makes no sense if the budget is not enough for so many runs like the one that failed. */
const SHORT_MIN = 18;

/** A run that failed, and the faults in it as they were recorded. */
export interface FailedRun {
  run: RunResult;
  faults: RunRecord['faults'];
}

/** Repeats the run with another future. */
type RunContinuation = (calm: Continuation) => Promise<RunResult>;

/** A fault may have been injected at the end of an event, or before the next: so many events are tried one by one. */
const NEAR = 2;

class OverBudget extends Error {}

/**
 * Finds the event from which on a run fails whatever chance does, even if nothing disturbs the servers any more. It is the last
 * disturbance that was needed, and not the mistake in the code, which is close by.
 *
 * @param runCorrect runs correct code: where that fails, too, the test relies on its faults, and a fault-free continuation says nothing.
 * @returns 0 when the run fails without any fault; undefined when the search has found nothing.
 */
export async function findCertainFrom(
  { run: { failure, events: length, holds }, faults }: FailedRun,
  run: RunContinuation,
  runCorrect: RunContinuation,
): Promise<number | undefined> {
  // A fault-free continuation would go on holding goroutines. The failure names the hold that it needs instead.
  if (failure === null || holds !== undefined || length * SHORT_MIN > EVENTS_MAX) return undefined;
  let [runs, events] = [0, 0];
  const isSame = async (runIt: RunContinuation, calm: Continuation) => {
    if (++runs > RUNS_MAX || events > EVENTS_MAX) throw new OverBudget();
    const other = await runIt(calm);
    events += other.events;
    return other.failure?.property === failure.property;
  };
  const isCertain = async (afterEvent: number) => {
    for (let salt = 1; salt <= FUTURES; salt++) if (!(await isSame(run, { afterEvent, salt }))) return false;
    return true;
  };
  try {
    let [open, certain] = [0, failure.event];
    const look = async (event: number) => {
      if (await isCertain(event)) certain = event;
      else open = event;
    };
    if (await isCertain(0)) certain = 0;
    // Most often the last disturbance is a fault: halving the faults takes half as many runs as halving the events.
    const afterFaults = () => faults.map(({ event }) => event + 1).filter((event) => event > open && event < certain);
    for (let left = afterFaults(); left.length > 0; left = afterFaults()) await look(left[left.length >> 1]!);
    for (let near = 0; near < NEAR && certain - open > 1; near++) await look(certain - 1);
    while (certain - open > 1) await look((open + certain) >> 1);
    return (await isSame(runCorrect, { afterEvent: certain, salt: 1 })) ? undefined : certain;
  } catch (error) {
    if (error instanceof OverBudget) return undefined;
    throw error;
  }
}
