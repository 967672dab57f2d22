import { playTest } from '../src/execution/play-test.ts';
import { hostFor } from '../src/harness/nodes/host-for.ts';
import { observedRun } from '../src/testkit/lab-test/observed-run/observed-run.ts';

/** Plays a test with its short runs, as a worker does, but in this process. */
export function observeWhole(bundle, main, aspect?) {
  const play = async ({ test, seed, variation }, isShown) => ({
    ...(await observedRun(test, isShown ? aspect : undefined, () => ({ seed, variation, host: hostFor(bundle) }))),
    work: 0,
  });
  return playTest({ variation: {}, ...main }, aspect !== undefined, { bundle, play });
}
