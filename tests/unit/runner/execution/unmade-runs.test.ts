import { Chalk } from 'chalk';
import { expect, test } from 'vitest';
import { tallyLine } from '../../../../src/report/closing-lines.ts';
import { makeDocument } from '../../../../src/report/document.ts';
import { summaryHeading } from '../../../../src/report/last-screen.ts';
import { makePlan } from '../../../../src/round/plan/make-plan.ts';
import { runContext } from '../../../../src/round/plan/plan.ts';
import { schedule } from '../../../../src/runner/execution/schedule/schedule.ts';
import { course, OURS, originals, playAll, runWith, SEARCHING } from './scheduled.ts';

test('if no test has points, only the last line of a pipe shows a score', () => {
  const result = {
    plannedRun: { test: { ...OURS[0].test, id: '3A/mine', points: 0 }, seed: 1 },
    run: runWith('passed'),
  };
  const context = runContext(makePlan('list', [], { course: course.id, reporter: 'text' }));
  const document = makeDocument([result], context);
  const plain = new Chalk({ level: 0 });
  expect(summaryHeading(document.parts, plain)).not.toContain('points');
  expect(tallyLine(document, plain, { columns: 80 })).toBe('1 passed, 0 failed');
  expect(tallyLine(document, plain)).toBe('1 passed, 0 failed   0 of 0 points');
});

test('a failure that a worker has found beyond the budget is kept apart from the results', () => {
  const plan = [OURS[0], ...originals()];
  const { results } = playAll(plan, SEARCHING, () => runWith('passed', 60_000));
  const ended = new Map(results.flatMap((each) => (each.work ? [[each.plannedRun, each]] : [])));
  const beyond = playAll(plan, SEARCHING, () => runWith()).made.findLast((each) => !ended.has(each));
  const late = { plannedRun: beyond, run: runWith('failed'), work: 1 };
  const after = schedule(plan, ended.set(late.plannedRun, late), SEARCHING);
  expect([...after.results.values()]).toEqual(results);
  expect(after.surplus).toEqual([late]);
});

test('--bail goes on after a run that was given up', () => {
  const givenUp = runWith('inconclusive', 1_000, { cause: 'repeats' });
  expect(playAll(OURS, { stopsAt: 'any' }, (each) => (each === OURS[0] ? givenUp : undefined)).made).toHaveLength(
    OURS.length,
  );
});
