import { expect, test } from 'vitest';
import { computeTime } from '../../../bench/cores/compute-time.mjs';

/** A recording in which one job has done these pieces of 100 ms in turn, between 10 ms of planning and 5 ms for the report. */
function recordingOf(list) {
  const pieces = list.map((piece, at) => ({
    isOriginal: false,
    ...piece,
    startMs: 10 + 100 * at,
    endMs: 110 + 100 * at,
  }));
  return { pieces, endMs: 15 + 100 * list.length };
}

const BUILD = { kind: 'build' };
const RUN = { kind: 'run' };
const ofCourse = (piece) => ({ ...piece, isOriginal: true });
const share = (place, isSurvey = false) => ({ ...RUN, test: 'swarm', seed: 1, share: place, isSurvey });

test.each([
  ['runs wait for their build', [BUILD, RUN, RUN, RUN, RUN], { jobs: 4 }, 215],
  ['each worker loads the code', [BUILD, { kind: 'worker' }, RUN, RUN, RUN, RUN], { jobs: 2 }, 415],
  ['only workers play our tests', [BUILD, RUN, RUN, RUN, RUN], { jobs: 4, workers: 1 }, 515],
  [
    'shares wait for the main run and their surveys',
    [BUILD, share(0), share(1, true), share(2), share(3)],
    { jobs: 8 },
    415,
  ],
  ['four jobs build both suites at once', [ofCourse(BUILD), ofCourse(RUN), BUILD, RUN], { jobs: 4 }, 215],
  [
    'two jobs build ours beside the last test of the course',
    [ofCourse(BUILD), ofCourse(RUN), BUILD, RUN],
    { jobs: 2 },
    315,
  ],
])('%s', (_, pieces, options, endMs) => {
  expect(computeTime(recordingOf(pieces), options).endMs).toBe(endMs);
});
