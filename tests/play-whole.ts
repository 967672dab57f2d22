import { playTest } from '../src/execution/play-test.ts';
import { hostFor } from '../src/harness/nodes/host-for.ts';
import { observedRun } from '../src/testkit/lab-test/observed-run/observed-run.ts';

/** Plays a test with its short runs, as a worker does, but in this process. */
export async function playWhole(bundle, main) {
  const play = async ({ test, seed, variation }) => ({
    ...(await observedRun(test, undefined, () => ({ seed, variation, host: hostFor(bundle) }))),
    work: 0,
  });
  return (await playTest({ variation: {}, ...main }, false, { bundle, play })).run;
}
