import { showNumber } from '../base/show-number.ts';
import type { Hold, TakenHold } from '../harness/nodes/hold.ts';
import type { Remark } from '../testkit/lab-test/failure.ts';
import type { RunFailure, TestRun } from '../testkit/lab-test/test-run.ts';

/** The work of all replays that look for the decisive hold of one failure (`work.ts`). They take a few seconds. */
const WORK_MAX = 60_000;
/** If goroutines are held at so few statements, a failure names the last hold at each of them. */
const NAMED_MAX = 3;

/** Runs the same test with these holds only. `fails` is undefined if the run has ended without a verdict. */
export type Replay = (holds: Hold[], workMax: number) => Promise<{ fails: boolean | undefined; work: number }>;

/** The holds that are known to matter for a failure, and the remark about them. */
export interface Blame {
  holds?: readonly TakenHold[];
  remark: Remark;
}

type HeldRun = Required<Pick<TestRun, 'holds' | 'nodes'>> & { failure: RunFailure };

/**
 * Tells which goroutine was held where. Of many holds it names the one that makes the difference: the run
 * fails if it is the last one, and passes if the one before it is. A binary search finds it, since a run with the first
 * holds only is the same run up to the next one.
 *
 * @param replay absent: nothing is run again.
 */
export async function blameHold(run: HeldRun, replay?: Replay): Promise<Blame> {
  const { holds } = run;
  const count = replay && (await countNeeded(holds, replay));
  if (count)
    return naming(
      run,
      holds.slice(count - 1, count),
      '; labs injected this pause, and the run passes without it and the later pauses',
    );
  const lastAtSites = [...new Map(holds.map((taken) => [taken.hold.at, taken])).values()];
  if (count === undefined && lastAtSites.length <= NAMED_MAX) return naming(run, lastAtSites, '');
  const text =
    count === 0
      ? 'the run also fails if labs pauses no goroutine'
      : `labs paused goroutines ${holds.length} times; labs shrink finds the pauses that matter`;
  return { remark: { text } };
}

async function countNeeded(holds: readonly TakenHold[], replay: Replay): Promise<number | undefined> {
  let [passing, failing, workLeft] = [-1, holds.length, WORK_MAX];
  while (failing - passing > 1) {
    // Code that fails anyway is the commonest case.
    const count = passing < 0 ? 0 : (passing + failing) >> 1;
    const { fails, work } = await replay(
      holds.slice(0, count).map(({ hold }) => hold),
      workLeft,
    );
    if (fails === undefined) return undefined;
    workLeft -= work;
    if (fails) failing = count;
    else passing = count;
  }
  return failing;
}

function naming({ nodes, failure }: HeldRun, named: readonly TakenHold[], outcome: string): Blame {
  const subject = ({ hold }: TakenHold) => nodes[hold.node] ?? `node ${hold.node}`;
  const lines = named.map((taken) => `at ${showNumber(taken.atMs)} ms ${subject(taken)} ${describeHold(taken)}`);
  const frames = named.map(
    ({ hold, goroutine, inside }) => `goroutine ${goroutine} was paused\n${frameAt(inside, hold.at)}`,
  );
  const remark = {
    text: lines.join('\n') + outcome,
    ...(failure.stack === '' && { hint: HINT }),
    stack: frames.join('\n'),
  };
  return { holds: named, remark };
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
