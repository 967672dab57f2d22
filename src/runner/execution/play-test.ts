import { setImmediate } from 'node:timers/promises';
import type { Bundle } from '../../harness/nodes/bundle.ts';
import type { Variation } from '../../harness/variation.ts';
import { hostingOf } from '../../languages/hosts.ts';
import type { ObservedRun } from '../../testkit/lab-test/observed-run/observed-run.ts';
import { endsTest, hasShortRuns, playWhole, type SingleRun, type WholeRun } from '../../testkit/lab-test/short-runs.ts';
import { type Outlook, playShare, type Share } from './shares/play-share.ts';

/** How a worker makes one run. */
export interface Player {
  /** Equal for equal code. */
  bundle: Bundle;
  /** @param isShown false for a run that only serves to find the failing one. It prints nothing, and no bounds cut it short. */
  play(single: SingleRun, isShown: boolean): Promise<ObservedRun & { work: number }>;
}

/** The parts of a variation that refer to the events of one run. */
const OF_ONE_RUN = [
  'omittedFaults',
  'keptLosses',
  'holds',
  'isPunctual',
  'slowness',
  'servers',
  'clients',
  'workload',
  'endAtMs',
] as const satisfies (keyof Variation)[];

/** Explaining or shrinking a failure replays one run many times. */
let latest: { bundle: Bundle; key: string; whole: WholeRun } | undefined;

/**
 * Plays a test, with its short runs if it has any. Whoever observes or varies such a test means the run that has failed.
 *
 * @param isWatched true if somebody asks for more than the verdict.
 * @param share the only run to play, unless the test is watched or varied.
 */
export async function playTest(
  main: SingleRun,
  isWatched: boolean,
  { bundle, play }: Player,
  share?: Share,
): Promise<ObservedRun & { work: number; outlook?: Outlook }> {
  if (!hasShortRuns(main)) return play(main, true);
  const variation = { ...main.variation };
  const isVaried = OF_ONE_RUN.some((name) => variation[name] !== undefined);
  for (const name of OF_ONE_RUN) delete variation[name];
  const key = JSON.stringify([main.test.name, main.seed, { ...variation, races: variation.races === 'failure' }]);
  const isGo = hostingOf(bundle).isGo === true;
  const isReplay = isWatched || isVaried;
  let work = 0;
  const playUnseen = async (single: SingleRun) => {
    // The nodes of earlier runs are freed only between tasks.
    await setImmediate();
    const played = await play(single, false);
    work += played.work;
    return played.run;
  };
  const remember = (whole: WholeRun) => {
    // The next request may let a run go on that this one has stopped.
    latest = whole.run.failure?.cause === 'repeats' ? undefined : { bundle, key, whole };
  };
  if (share !== undefined && !isReplay) {
    const { outlook, ...played } = await playShare(main, share, playUnseen, { isGo });
    if (share.isInTurn && endsTest(played.run, share.place)) remember(played);
    return { run: played.run, observations: {}, work, outlook };
  }
  const remembered = isReplay && latest?.bundle === bundle && latest.key === key ? latest.whole : undefined;
  const whole = remembered ?? (await playWhole({ ...main, variation }, playUnseen, { isGo }));
  remember(whole);
  if (!isReplay) return { run: whole.run, observations: {}, work };
  const { shown } = whole;
  const replay = await play(
    shown.test.isShortRun ? { ...shown, variation: { ...main.variation, ...shown.variation } } : main,
    true,
  );
  const hasPassed = !isVaried && replay.run.failure === null && whole.run.failure === null;
  return hasPassed ? { ...replay, run: { ...whole.run, ...replay.run, digest: whole.run.digest } } : replay;
}
