import { expect } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { seedsOf, testsOfSpec } from '../../../../src/class/record/units.ts';
import { makeSpec } from '../../../../src/class/run/make-spec.ts';
import { makePlan } from '../../../../src/round/plan/make-plan.ts';
import { runsOf } from '../../../../src/round/plan/plan.ts';
import { folderWith } from '../../../cli/labs.ts';

const CODE = { TypeScript: packagePath('reference', 'labs'), Go: packagePath('reference', 'go') };

export function planOf(command, names, { language = 'TypeScript', keys = {}, ...options }) {
  const cwd = folderWith({ 'grading.config.json': JSON.stringify({ version: 1, course: '2022', ...keys }) });
  return makePlan(command, names, { cwd, submission: CODE[language], ...options });
}

/** A handout's own tests are an addition. */
const namesOf = (plan) =>
  runsOf(plan)
    .filter(({ test }) => !test.original)
    .map(({ test, seed, variation }) => `${test.id}@${seed}${variation ? '~' : ''}`);

export const PARTS = ['1', '2A', '2B', '2C', '2D', '3A', '3B', '4A', '4B'];

export function expectSameRuns(language, keys, parts) {
  const [atHome, inCi] = ['test', 'ci'].map((command) => planOf(command, parts, { language, keys }));
  const { config, submission } = atHome.workspace;
  const spec = makeSpec({ config, parts, host: 'process', secret: undefined });
  const graded = testsOfSpec(spec).flatMap(({ id }) =>
    seedsOf(spec, id, { digest: '', slowness: submission.slowness }).map(({ seed }) => `${id}@${seed}`),
  );
  expect(graded).not.toEqual([]);
  expect(namesOf(atHome).sort()).toEqual(graded.sort());
  expect(namesOf(inCi).sort()).toEqual(graded);
}
