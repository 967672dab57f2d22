import { expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { findTest } from '../../../src/runner/config/names.ts';
import { runReference } from '../services/run-scenario.ts';

test('our version of a test of the course makes the check of ErrMaybe, which the course’s verdict ignores', async () => {
  const port = findTest(findCourse('2026'), '2/many-clients-reliable');
  const { patches: alwaysMaybe } = labBug('P02');
  const strict = await runReference(port, alwaysMaybe, { checks: 'strict' });
  expect(strict.failure?.property).toBe('ErrMaybe only when in doubt');
  expect(await runReference(port, alwaysMaybe)).toMatchObject({ status: 'passed', findings: [{ reason: 'minor' }] });
  expect((await runReference(port, alwaysMaybe, { checks: 'course' })).status).toBe('passed');
});
