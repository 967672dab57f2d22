import { describe, expect, test } from 'vitest';
import { LAB_BUGS } from '../../../reference/planted-bugs/labs/index.ts';
import { known } from '../../../src/base/assert.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { definedTest } from '../../../src/labs/registry.ts';
import { bugsOf } from '../../../src/selfcheck/planted-bug.ts';
import { checkBug, loadSolution } from '../../../src/selfcheck/selfcheck.ts';
import { readBundle } from '../../../src/submission/read-bundle.ts';
import { judgeRun } from '../../../src/verdict/run-rulings.ts';
import { observeWhole } from '../../play-whole.ts';
import { SELFCHECK_COURSES } from '../../selfcheck-courses.ts';

const config = { ...loadConfig(packagePath()), entries: {} };
const BUGS = LAB_BUGS.filter(({ control }) => control === undefined);
const CONTROLS = LAB_BUGS.filter(({ control }) => control !== undefined);

// Most of these runs are shorter than the start of the process that `labs selfcheck` gives to each bug.
describe('a planted bug costs the points of its own test, for what it breaks', () => {
  test.each(BUGS)('$id $name', async (bug) => {
    const labTest = definedTest(bug.scenario);
    const { bundleFiles } = await loadSolution(config, [labTest], { patches: bug.patches });
    const bundle = readBundle(known(bundleFiles[labTest.entry.name], 'bundle'));
    const play = async (main) => (await observeWhole(bundle, main)).run;
    const plannedRun = { test: labTest, seed: 1 };
    const run = await judgeRun(plannedRun, await play(plannedRun), play);
    expect(run.status).not.toBe('passed');
    expect(bug.expected, run.failure?.message).toContain(run.failure?.property);
  });
});

describe('a control passes all tests of its part', () => {
  test.each(CONTROLS)('$id $name', async ({ id, part }) => {
    const { course } = known(SELFCHECK_COURSES.get(part), `course with ${part}`);
    const control = (await bugsOf(course)).find((bug) => bug.id === id);
    const options = { config: { ...config, course }, seeds: [1], partSeeds: 1 };
    expect((await checkBug(known(control, id), options)).catches).toEqual([]);
  });
});
