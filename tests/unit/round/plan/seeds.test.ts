import { expect, test } from 'vitest';
import { lacksGradedSeeds } from '../../../../src/round/plan/seeds.ts';

test.each([
  [[1], {}, true],
  [[1, 2, 3], {}, false],
  [[2, 3, 4], {}, true],
  [[1], { seeds: 1 }, false],
  [[1, 2, 3], { grade: { seeds: [7] } }, true],
  [[7], { grade: { seeds: [7] } }, false],
  [[1, 2, 3], { grade: { heldOutSeeds: 1 } }, true],
])('after the seeds %j of a part that has three, grading with %j may use more: %s', (ran, config, lacks) => {
  expect(lacksGradedSeeds(ran, { seeds: 3 }, { seed: 1, ...config, grade: { heldOutSeeds: 0, ...config.grade } })).toBe(
    lacks,
  );
});
