import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { seedsOf, testsOfSpec } from '../../../src/class/record/units.ts';
import { makeSpec } from '../../../src/class/run/make-spec.ts';
import { makePlan } from '../../../src/plan/make-plan.ts';
import { runsOf } from '../../../src/plan/plan.ts';
import { isFurtherSearch } from '../../../src/verdict/planned-run.ts';
import { folderWith } from '../../cli/labs.ts';

const CODE = { TypeScript: packagePath('reference', 'labs'), Go: packagePath('reference', 'go') };

function planOf(command, names, { language = 'TypeScript', keys = {}, ...options }) {
  const cwd = folderWith({ 'grading.config.json': JSON.stringify({ version: 1, course: '2022', ...keys }) });
  return makePlan(command, names, { cwd, submission: CODE[language], ...options });
}

/** A handout's own tests are an addition. */
const namesOf = (plan) =>
  runsOf(plan)
    .filter(({ test }) => !test.original)
    .map(({ test, seed, variation }) => `${test.id}@${seed}${variation ? '~' : ''}`);

const PARTS = ['1', '2A', '2B', '2C', '2D', '3A', '3B', '4A', '4B'];

test.each([
  ['TypeScript', {}, PARTS],
  ['Go', {}, PARTS],
  ['TypeScript', { course: '2026' }, ['2', '3A', '4A', '4B', '4C', '5A', '5B', '5C']],
  ['TypeScript', { seed: 7 }, ['2A']],
  ['Go', { seeds: 4 }, ['2B']],
  ['TypeScript', { grade: { seeds: [3, 5] } }, ['2C']],
  ['TypeScript', { suite: 'course' }, ['3A']],
  ['TypeScript', { suite: 'extra' }, ['3A']],
])('labs test, ci and grade have the same runs in %s with the config %j', (language, keys, parts) => {
  const [atHome, inCi] = ['test', 'ci'].map((command) => planOf(command, parts, { language, keys }));
  const { config, submission } = atHome.workspace;
  const spec = makeSpec({ config, parts, host: 'process', secret: undefined });
  const graded = testsOfSpec(spec).flatMap(({ id }) =>
    seedsOf(spec, id, { digest: '', slowness: submission.slowness }).map(({ seed }) => `${id}@${seed}`),
  );
  expect(graded).not.toEqual([]);
  expect(namesOf(atHome).sort()).toEqual(graded.sort());
  expect(namesOf(inCi).sort()).toEqual(graded);
});

test.each([
  ['test', {}, false],
  ['test', { bail: true }, false],
  ['test', { search: true }, true],
  ['test', { seeds: '3' }, true],
  ['test', { seeds: '1' }, false],
  ['test', { search: true, verbose: true }, false],
  ['test', { search: true, suite: 'course' }, false],
  ['test', { strict: true }, true],
  ['ci', { seeds: '3' }, false],
  ['ci', { search: true }, true],
  ['ci', { strict: true }, true],
  ['ci', { strict: true, findCode: true }, false],
  ['ui', {}, true],
])('labs %s with %j searches further: %s', (command, options, searches) => {
  expect(runsOf(planOf(command, ['2B'], { language: 'Go', ...options })).some(isFurtherSearch)).toBe(searches);
});
