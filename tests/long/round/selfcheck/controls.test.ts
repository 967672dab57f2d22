import { expect, test } from 'vitest';
import { LAB_BUGS } from '../../../../reference/planted-bugs/labs/index.ts';
import { known } from '../../../../src/base/assert.ts';
import { packagePath } from '../../../../src/base/package-path.ts';
import { bugsOf } from '../../../../src/round/selfcheck/planted-bug.ts';
import { checkBug } from '../../../../src/round/selfcheck/selfcheck.ts';
import { loadConfig } from '../../../../src/runner/config/load-config.ts';
import { SELFCHECK_COURSES } from '../../../selfcheck-courses.ts';

const config = { ...loadConfig(packagePath()), entries: {} };
const CONTROLS = LAB_BUGS.filter(({ control }) => control !== undefined);

test.each(CONTROLS)('the control $id $name passes all tests of its part', async ({ id, part }) => {
  const { course } = known(SELFCHECK_COURSES.get(part), `course with ${part}`);
  const control = (await bugsOf(course)).find((bug) => bug.id === id);
  const options = { config: { ...config, course }, seeds: [1], partSeeds: 1 };
  expect((await checkBug(known(control, id), options)).catches).toEqual([]);
});
