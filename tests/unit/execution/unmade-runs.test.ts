import { expect, test } from 'vitest';
import { LabsError } from '../../../src/base/errors.ts';
import { schedule } from '../../../src/execution/schedule/schedule.ts';
import { noPortResult, standsInFor } from '../../../src/round/stand-ins.ts';
import { course, OURS, originals, PIPE, playAll, runWith } from './scheduled.ts';

test('a test of the handout stands in only for our tests of its own part, which keep the compiler’s first error', () => {
  const [{ test: original }] = originals();
  const replaced = course.tests.filter((ours) => standsInFor(original, ours));
  expect(replaced).toEqual(course.tests.filter(({ id }) => id.startsWith('3A/')));
  const { run } = noPortResult(OURS[0], new LabsError('build-error', 'it does not compile:\n\n  first\n  second'));
  expect(run).toMatchObject({ status: 'skipped', whyNoPort: 'it does not compile: first' });
});

test('a failure that a worker has found beyond the budget is kept apart from the results', () => {
  const { results } = playAll(OURS, PIPE, () => runWith('passed', 60_000));
  const ended = new Map(results.flatMap((each) => (each.work ? [[each.plannedRun, each]] : [])));
  const late = { plannedRun: OURS.at(-1), run: runWith('failed'), work: 1 };
  const after = schedule(OURS, ended.set(late.plannedRun, late), PIPE);
  expect([...after.results.values()]).toEqual(results);
  expect(after.surplus).toEqual([late]);
});

test('--bail goes on after a run that was given up', () => {
  const givenUp = runWith('inconclusive', 1_000, { cause: 'repeats' });
  expect(playAll(OURS, { stopsAt: 'any' }, (each) => (each === OURS[0] ? givenUp : undefined)).made).toHaveLength(
    OURS.length,
  );
});
