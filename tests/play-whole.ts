import type { Bundle } from '../src/harness/nodes/bundle.ts';
import { hostFor } from '../src/languages/hosts.ts';
import { type Player, playTest } from '../src/runner/execution/play-test.ts';
import { type Aspect, observedRun } from '../src/testkit/lab-test/observed-run/observed-run.ts';
import type { SingleRun } from '../src/testkit/lab-test/short-runs.ts';

/** Plays a test with its short runs, as a worker does, but in this process. */
export function observeWhole(
  bundle: Bundle,
  main: Pick<SingleRun, 'test' | 'seed'> & Partial<SingleRun>,
  aspect?: Aspect,
) {
  const play: Player['play'] = async ({ test, seed, variation }, isShown) => ({
    ...(await observedRun(test, isShown ? aspect : undefined, () => ({ seed, variation, host: hostFor(bundle) }))),
    work: 0,
  });
  return playTest({ variation: {}, ...main }, aspect !== undefined, { bundle, play });
}
