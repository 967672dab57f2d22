import { expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { findTest } from '../../../src/config/names.ts';
import { knownOutcome } from '../../../src/contract/kvsrv.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { runReference } from '../services/run-scenario.ts';

const { patches: alwaysMaybe } = labBug('P02');
const testOf = (year: string, id: string) => findTest(findCourse(year), id);

test('a check that a test of the course leaves out costs nothing there', async () => {
  const port = testOf('2026', '2/many-clients-reliable');
  expect((await runReference({ ...port, alsoAbout: [knownOutcome] }, alwaysMaybe)).status).toBe('passed');
  const { failure } = await runReference({ ...port, omittedChecks: [], alsoAbout: [knownOutcome] }, alwaysMaybe);
  expect(failure?.property).toBe('ErrMaybe only when in doubt');
});

test.each([
  ['2026', '2/late-copies'],
  ['2025', '2/reliable-basic'],
])('in %s, the stricter test %s makes every check', (year, id) => {
  expect(testOf(year, id)).toMatchObject({ isExtra: true, omittedChecks: [] });
});
