import { known } from '../../../base/assert.ts';
import { showNumber } from '../../../base/show-number.ts';
import type { Hold, TakenHold } from '../../../harness/nodes/hold.ts';
import type { TestRun } from '../test-run.ts';
import { withRemark } from '../worded.ts';

/** The search for the decisive hold gives up after so many events. */
const EVENTS_MAX = 250_000;
/** If goroutines are held at so few statements, a failure names the last hold at each of them. */
const NAMED_MAX = 3;

/**
 * Adds to a failure which goroutine was held where. Of many holds it names the one that makes the difference: the run
 * fails if it is the last one, and passes if the one before it is. A binary search finds it, since a run with the first
 * holds only is the same run up to the next one.
 *
 * @param runWith runs the same test with these holds only; absent: nothing is run again.
 */
export async function blameHold(run: TestRun, runWith?: (holds: Hold[]) => Promise<TestRun>): Promise<TestRun> {
  const { holds = [], failure } = run;
  if (holds.length === 0 || failure === null) return run;
  const count = runWith && (await countNeeded(holds, runWith));
  if (count)
    return naming(
      run,
      holds.slice(count - 1, count),
      '; labs injected this pause, and the run passes without it and the later pauses',
    );
  const lastAtSites = [...new Map(holds.map((taken) => [taken.hold.at, taken])).values()];
  if (count === undefined && lastAtSites.length <= NAMED_MAX) return naming(run, lastAtSites, '');
  const line =
    count === 0
      ? 'the run also fails if labs pauses no goroutine'
      : `labs paused goroutines ${holds.length} times; labs shrink finds the pauses that matter`;
  return { ...run, failure: withRemark(failure, { text: line }) };
}

async function countNeeded(
  holds: readonly TakenHold[],
  runWith: (holds: Hold[]) => Promise<TestRun>,
): Promise<number | undefined> {
  let [passes, fails, events] = [-1, holds.length, 0];
  while (fails - passes > 1) {
    if (events > EVENTS_MAX) return undefined;
    // Code that fails anyway is the commonest case.
    const count = passes < 0 ? 0 : (passes + fails) >> 1;
    const run = await runWith(holds.slice(0, count).map(({ hold }) => hold));
    events += run.events;
    if (run.failure === null) passes = count;
    else fails = count;
  }
  return fails;
}

function naming(run: TestRun, named: readonly TakenHold[], outcome: string): TestRun {
  const failure = known(run.failure ?? undefined, 'failure of the run');
  const subject = ({ hold }: TakenHold) => run.nodes[hold.node] ?? `node ${hold.node}`;
  const lines = named.map((taken) => `at ${showNumber(taken.atMs)} ms ${subject(taken)} ${describeHold(taken)}`);
  const frames = named.map(
    ({ hold, goroutine, inside }) => `goroutine ${goroutine} was paused\n${frameAt(inside, hold.at)}`,
  );
  const remark = {
    text: lines.join('\n') + outcome,
    ...(failure.stack === '' && { hint: HINT }),
    stack: frames.join('\n'),
  };
  return { ...run, failure: withRemark({ ...failure, holds: named }, remark) };
}

/** A site as a frame of a stack. A place there begins with the module's name, which does not matter. */
function frameAt(inside: string, at: string): string {
  return `    at ${inside} (module/${at})`;
}

const HINT =
  'Go can pause a goroutine before any statement. Look at what other goroutines do during this pause: check and act in one critical section, and register a waiter before the event that wakes it can happen';

/** A clause without its subject, which is the node. */
export function describeHold({ hold: { at, ms, untilMessage }, goroutine, after }: TakenHold): string {
  const duration = ms === 0 ? 'while the others run' : `for ${untilMessage ? 'up to ' : ''}${ms} ms`;
  const since = after === '' || after === at ? '' : `, coming from ${after}`;
  return `pauses goroutine ${goroutine} ${duration} before ${at}${since}`;
}
