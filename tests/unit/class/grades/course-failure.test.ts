import { expect, test } from 'vitest';
import { asResult } from '../../../../src/class/executors/executor.ts';
import { runsIn } from '../../../../src/class/grades/class-document.ts';
import { submissionPage } from '../../../../src/class/pages/submission-page.ts';
import { causesOf } from '../../../../src/report/causes.ts';
import { markedText } from '../../../../src/report/outcome-text.ts';
import { outcomesOf } from '../../../../src/report/test-outcome.ts';
import { classOf, run } from './small-class.ts';

const LATER = 'no leader was elected';
const ofCourse = run('failed', 'the longer run', LATER);
const courseRun = { ...ofCourse, failure: { ...ofCourse.failure, rule: 'raft.progress', property: 'progress' } };

/** Ann fails a stricter check in the chosen runs, and the course's checks later. */
function documentOf(isChosen) {
  return classOf([
    {
      id: 'ann',
      fate: (unit) => (unit.testId === '2A/re-election' && isChosen(unit) ? 'failed' : 'passed'),
      courseStatus: 'failed',
      firstFacts: (unit) => {
        const { courseFailure } = asResult(unit, { ...run('failed'), courseRun, durationMs: 0 }).run;
        return { courseFailure };
      },
    },
  ]);
}

test.each([
  ['every seed', () => true, /--suite course/],
  ['a later seed', ({ seed }) => seed === 2, /--suite course/],
  ['a held-out seed, which stays secret', ({ isHeldOut }) => isHeldOut, /^$/],
])('all views have the course’s failure behind a stricter one, with %s', (_, isChosen, replay) => {
  const document = documentOf(isChosen);
  const [grade] = document.submissions;
  expect(runsIn(grade).flatMap(({ courseFailure }) => courseFailure ?? [])).toMatchObject([
    { message: LATER, replay: expect.stringMatching(replay) },
  ]);
  expect(causesOf(grade.report).map(({ failure }) => failure.message)).toEqual([LATER, 'two leaders']);
  const both = new RegExp(`two leaders[^]*without the stricter checks, the test fails too: ${LATER}`);
  expect(submissionPage(grade, document)).toMatch(both);
  expect(markedText(outcomesOf(grade.report)[1], {})).toMatch(both);
});
