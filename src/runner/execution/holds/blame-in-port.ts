import type { Hold, TakenHold } from '../../../harness/nodes/hold.ts';
import type { Remark } from '../../../testkit/lab-test/remarks.ts';
import { remark } from '../../../testkit/lab-test/remarks.ts';
import type { TestRun } from '../../../testkit/lab-test/test-run.ts';
import type { RunResult } from '../../verdict/run-result.ts';
import { blameHold, type Replays } from './blame-hold.ts';
import { describeBlame } from './describe-blame.ts';

/** The work of all replays for one failure (`work.ts`). They take a few seconds. */
const WORK_MAX = 80_000;
/** If goroutines are held at no more than this many statements, a failure names the last hold at each of them. */
const NAMED_MAX = 3;

/** Runs the same test with these holds only. */
export type PortReplay = (
  holds: Hold[],
  seedOffset: number,
  workMax: number,
) => Promise<{ run: RunResult; work: number }>;

/**
 * The holds that are known to matter for a failure of one of our tests, and the remark about them.
 *
 * @param replay absent: nothing is run again.
 */
export async function blameInPort(
  { holds, nodes }: Required<Pick<TestRun, 'holds' | 'nodes'>>,
  replay?: PortReplay,
): Promise<{ holds?: readonly TakenHold[]; remark: Remark }> {
  const blame = replay && (await blameHold(replaysOf(holds, replay)));
  if (blame !== undefined && blame.kind !== 'unknown')
    return { ...(blame.pause && { holds: [blame.inRun] }), remark: describeBlame(blame, nodes) };
  const lastAtSites = [...new Map(holds.map((taken) => [taken.hold.at, taken])).values()];
  if (lastAtSites.length <= NAMED_MAX)
    return { holds: lastAtSites, remark: remark({ kind: 'few-pauses', pauses: lastAtSites, nodes }) };
  return { remark: remark({ kind: 'many-pauses', count: holds.length }) };
}

/**
 * The same for a test in which woken goroutines overtake their wakers. Most of its failures have other causes, so there is no
 * remark unless replays show that the order matters.
 */
export async function blameOvertaking(
  holds: readonly TakenHold[],
  replay: PortReplay,
): Promise<{ holds?: readonly TakenHold[]; remark: Remark } | undefined> {
  const blame = await blameHold(replaysOf(holds, replay));
  if (blame.pause === undefined) return undefined;
  const { kind, pause, inRun } = blame;
  return kind === 'confirmed'
    ? { holds: [inRun], remark: remark({ kind: 'decisive-overtaking', pause, inRun }) }
    : { remark: remark({ kind: 'last-needed-overtaking', pause }) };
}

function replaysOf(taken: readonly TakenHold[], replay: PortReplay): Replays<TakenHold> {
  let workLeft = WORK_MAX;
  const play = async (holds: Hold[], seedOffset = 0) => {
    if (workLeft <= 0) return undefined;
    const { run, work } = await replay(holds, seedOffset, workLeft);
    workLeft -= work;
    return workLeft < 0 ? undefined : run;
  };
  const fails = (run: RunResult | undefined) => run && run.failure !== null && run.status !== 'inconclusive';
  return {
    withoutHolds: (seedOffset) => play([], seedOffset).then(fails),
    holds: async () => taken,
    withFirst: (count) => play(taken.slice(0, count).map(({ hold }) => hold)).then(fails),
    // A node reports only holds, and those of 0 ms hardly change its run.
    passings: async ({ hold: { at } }) => (await play([{ at, ms: 0 }]))?.holds ?? [],
    withOnly: ({ hold }) => play([hold]).then(fails),
  };
}
