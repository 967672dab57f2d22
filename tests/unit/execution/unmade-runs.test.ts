import { Chalk } from 'chalk';
import { expect, test } from 'vitest';
import { LabsError } from '../../../src/base/errors.ts';
import { schedule } from '../../../src/execution/schedule/schedule.ts';
import { makePlan } from '../../../src/plan/make-plan.ts';
import { runContext } from '../../../src/plan/plan.ts';
import { tallyLine } from '../../../src/report/closing-lines.ts';
import { makeDocument } from '../../../src/report/document.ts';
import { summaryHeading } from '../../../src/report/last-screen.ts';
import { noPortResult, standsInFor } from '../../../src/round/stand-ins.ts';
import { course, OURS, originals, PIPE, playAll, runWith } from './scheduled.ts';

test('a test of the handout stands in only for our tests of its own part, which keep the compiler’s first error', () => {
  const [{ test: original }] = originals();
  const replaced = course.tests.filter((ours) => standsInFor(original, ours));
  expect(replaced).toEqual(course.tests.filter(({ id }) => id.startsWith('3A/')));
  const { run } = noPortResult(OURS[0], new LabsError('build-error', 'it does not compile:\n\n  first\n  second'));
  expect(run).toMatchObject({ status: 'skipped', whyNoPort: 'it does not compile: first' });
});

test.for([
  [
    'none of our tests can run',
    noPortResult(OURS[0], new LabsError('unknown-go', 'a new Go')),
    '0 passed, 0 failed, 1 skipped',
    2,
  ],
  [
    'no test has points',
    { plannedRun: { test: { ...OURS[0].test, id: '3A/mine', points: 0 }, seed: 1 }, run: runWith('passed') },
    '1 passed, 0 failed',
    0,
  ],
])('if %s, only the last line of a pipe shows a score', ([, result, counts, points]) => {
  const context = runContext(makePlan('list', [], { course: course.id, reporter: 'text' }));
  const document = makeDocument([result], context);
  const plain = new Chalk({ level: 0 });
  expect(summaryHeading(document.parts, plain)).not.toContain('points');
  expect(tallyLine(document, plain, { columns: 80 })).toBe(counts);
  expect(tallyLine(document, plain)).toBe(`${counts}   0 of ${points} points`);
});

test('a failure that a worker has found beyond the budget is kept apart from the results', () => {
  const plan = [OURS[0], ...originals()];
  const { results } = playAll(plan, PIPE, () => runWith('passed', 60_000));
  const ended = new Map(results.flatMap((each) => (each.work ? [[each.plannedRun, each]] : [])));
  const beyond = playAll(plan, PIPE, () => runWith()).made.findLast((each) => !ended.has(each));
  const late = { plannedRun: beyond, run: runWith('failed'), work: 1 };
  const after = schedule(plan, ended.set(late.plannedRun, late), PIPE);
  expect([...after.results.values()]).toEqual(results);
  expect(after.surplus).toEqual([late]);
});

test('--bail goes on after a run that was given up', () => {
  const givenUp = runWith('inconclusive', 1_000, { cause: 'repeats' });
  expect(playAll(OURS, { stopsAt: 'any' }, (each) => (each === OURS[0] ? givenUp : undefined)).made).toHaveLength(
    OURS.length,
  );
});
