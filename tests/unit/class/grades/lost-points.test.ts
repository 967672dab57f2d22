import { expect, test } from 'vitest';
import { feedbackOf, moodleFeedback } from '../../../../src/class/gradebooks/feedback.ts';
import { lossesOf } from '../../../../src/class/grades/adjusted-points.ts';
import { openReviews } from '../../../../src/class/grades/open-reviews.ts';
import { classPages } from '../../../../src/class/pages/class-pages.ts';
import { heatMap } from '../../../../src/class/pages/heat-map.ts';
import { submissionPage } from '../../../../src/class/pages/submission-page.ts';
import { warningsOf } from '../../../../src/report/losses.ts';
import { findFormat, renderReport } from '../../../../src/report/registry.ts';
import { TEST_PASSES } from '../../../../src/testkit/lab-test/test-run.ts';
import { FACTS } from '../../report/nasty-document.ts';
import { classOf, gradeOf, run, SPEC } from './small-class.ts';

const fails = () => 'failed';
const failing = (facts) => ({ fate: fails, runFacts: { failure: { ...run('failed').failure, ...facts } } });
const adjusted = (points, target?) => ({ adjustments: [{ points, target, reason: 'seen', digest: 'code of ann' }] });
const [PART] = SPEC.parts;
const OPTIONAL = {
  ...SPEC,
  parts: [{ ...PART, points: 2, tests: PART.tests.with(1, { ...PART.tests[1], isOptional: true }) }],
};
const FIRST = { id: '2A/initial-election', points: 2 };

test.each([
  ['one observation', { fate: fails }, SPEC, ['3 two leaders'], 'FF'],
  ['a stub', { fate: fails, stubs: ['raft'] }, SPEC, ['3 the code of raft is still the stub'], 'FF'],
  ['a tester', failing({ property: TEST_PASSES }), SPEC, ['3 the course’s test fails: “two leaders”'], 'FF'],
  ['a failed optional test', { fate: fails }, OPTIONAL, ['2 two leaders'], 'Fo'],
  ['a passed optional test', { fate: () => 'passed' }, OPTIONAL, ['-1 optional tests of 2A'], '··'],
  [
    'an appeal',
    { fate: fails, ...adjusted(2, FIRST) },
    SPEC,
    ['3 two leaders', '-2 the staff set 2A/initial-election to 2 of 2: seen'],
    'AF',
  ],
])('the losses and the cells of the map for %s', (_, student, spec, lines, cells) => {
  const document = classOf([{ id: 'ann', ...student }], spec);
  expect(lossesOf(document.submissions[0]).map(({ points, headline }) => `${points} ${headline}`)).toEqual(lines);
  expect(heatMap(document, new Map()).submissions[0].cells).toBe(cells);
});

test.each([
  [{ observed: 'two-leaders', message: 'in another term' }, 1],
  [{ observed: 'no-leader', message: 'no leader was elected' }, 2],
  [{ kind: 'crash' }, 2],
  [{ rule: 'raft.agreement' }, 2],
  [{ rootCause: { keys: [], lines: [], place: { file: 'raft.ts', line: 7, column: 1 } } }, 1],
])('a second failure with %j makes %i errors', (facts, count) => {
  const grade = gradeOf(failing({ observed: 'two-leaders' }));
  Object.assign(grade.report.parts[0].tests.at(-1).failure, facts);
  expect(lossesOf(grade)).toHaveLength(count);
});

test.each([
  [{ message: 'index 9 of 8, at 12:00:07', actual: 'panic: index 9 of 8' }, 1],
  [{ stack: ['at commit (raft.go:80)'] }, 2],
])('after a crash, a second one with %j makes %i errors', (facts, count) => {
  const grade = gradeOf(failing({ kind: 'crash', actual: 'panic: index 3 of 2', stack: 'at apply (raft.go:7)' }));
  Object.assign(grade.report.parts[0].tests.at(-1).failure, facts);
  expect(lossesOf(grade)).toHaveLength(count);
});

test('a short run is described in place of the test’s title', () => {
  const pageOf = (facts) => submissionPage(gradeOf(failing(facts)), classOf([]));
  const { title } = PART.tests[0];
  expect(pageOf({})).toContain(`</span> ${title}`);
  expect(pageOf({ shortRun: 'the worker stalls' })).toContain('<dt>short run</dt><dd>the worker stalls');
  expect(pageOf({ shortRun: 'the worker stalls' })).not.toContain(`</span> ${title}`);
});

test('a warning names its tests, and has the facts of an error', () => {
  const [{ failure }] = gradeOf({ fate: fails }).report.parts[0].tests;
  const findings = [{ ...failure, kind: 'crash', stack: ['at apply (raft.go:7)'], reason: 'after Kill', key: 'a' }];
  const runs = gradeOf({ fate: () => 'passed' }).report.parts[0].tests.map((each) => ({ ...each, findings }));
  expect(warningsOf(runs).map(({ facts }) => Object.fromEntries(facts))).toMatchObject([
    { test: '2A/initial-election and 1 more test', actual: failure.actual, stack: 'at apply (raft.go:7)' },
  ]);
});

test.each([
  ['passed', 1],
  ['failed', 0],
])('a run that has %s shows %i warnings as costing no points', (status, count) => {
  const [first] = gradeOf({ fate: () => status }).report.parts[0].tests;
  const [{ failure }] = gradeOf({ fate: fails }).report.parts[0].tests;
  const findings = [{ ...failure, rule: 'mapreduce.stable-output', reason: 'advice', key: 'output' }];
  expect(warningsOf([{ ...first, findings }])).toHaveLength(count);
});

test('the warning about an unsent field does not say that no points are lost', () => {
  const grade = gradeOf({ fate: fails });
  const [run] = grade.report.parts[0].tests;
  run.findings = [{ ...run.failure, rule: undefined, reason: 'unsent field', key: 'unsent' }];
  const page = submissionPage(grade, classOf([]));
  expect(page).toContain('code that needs the value may');
  expect(page).not.toMatch(/none are lost|costs? no points/);
});

test.each([true, false])('nothing that is sent with a mark has a guess (a line is proved: %s)', (isProved) => {
  const document = classOf([{ id: 'ann', fate: fails }]);
  const [grade] = document.submissions;
  const excerpt = (line, text, certainty) => ({
    file: 'raft.ts',
    line,
    lead: 'GUESS',
    lines: [{ line, text }],
    certainty,
  });
  const rootCause = {
    keys: [],
    ...(isProved && { place: { file: 'raft.ts', line: 7, column: 1 } }),
    lines: [{ file: 'raft.ts', line: 9, column: 1, text: 'GUESS', certainty: 'guess' }],
    excerpts: [excerpt(7, 'GUESS', 'guess'), excerpt(7, 'vote()', 'proved'), excerpt(8, 'GUESS', 'seen')],
  };
  for (const { failure } of grade.report.parts[0].tests)
    Object.assign(failure, { hint: 'GUESS', layer: 'GUESS', stack: ['GUESS'], rootCause });
  const report = (name) => renderReport(findFormat(name), grade.report, FACTS);
  expect(Buffer.from(report('github-classroom'), 'base64').toString()).not.toContain('GUESS');
  for (const text of [
    new Map(classPages(document)).get('submissions/ann.html'),
    feedbackOf(grade),
    ...['gradescope', 'autolab', 'prairielearn', 'check50', 'classroom50-release'].map(report),
  ]) {
    expect(text).not.toContain('GUESS');
    expect(text.includes('7 │ vote()')).toBe(isProved);
    expect(text).toMatch(/two leaders.*raft\.election-safety.*labs replay 2A\/initial-election@1.*2A\/re-election@1/s);
  }
});

test('feedback that is too long for Moodle loses details, and keeps all its losses', () => {
  const grade = gradeOf({ ...failing({ expected: 'x'.repeat(9_000) }), ...adjusted(1) });
  expect(moodleFeedback(grade)).toMatch(/\n−3 two leaders\n.*labs replay.*\n\+1 [^\n]*seen$/s);
});

test.each([
  [0.8, '? late'],
  [1, '0 late'],
])('without a score, lateness with the factor %f is listed as "%s"', (factor, line) => {
  const late = { lateByMs: 1, lateDaysUsed: 0, lateDaysLeft: 0, factor, explanation: 'late' };
  const grade = { ...gradeOf({ fate: () => 'passed' }), late, score: null };
  expect(feedbackOf(grade).split('\n').at(-1)).toBe(line);
});

test('an autograder calls a stub a stub', () => {
  const facts = { ...FACTS, stubs: [{ ids: [FIRST.id], note: '' }] };
  const { tests } = JSON.parse(renderReport(findFormat('gradescope'), gradeOf({ fate: fails }).report, facts));
  expect(tests.map(({ output }) => output.split('\n')[0])).toEqual([
    '2A/initial-election (costs 2 points): the code is still the stub',
    '2A/re-election (costs 1 point): two leaders',
  ]);
});

test('the report has the seeds that have run, and keeps an adjusted student under the broken rule', () => {
  const index = new Map(classPages(classOf([{ id: 'ann', fate: fails, ...adjusted(3, { id: '2A', points: 3 }) }]))).get(
    'index.html',
  );
  expect(index).toContain('<dt>Seeds</dt><dd>1</dd>');
  expect(index).toMatch(/Broken rules.*raft\.election-safety.*<td>1<\/td>.*ann.*\(−3\)/s);
});

test.each([
  [-1, 'passed', true],
  [-1, 'failed', true],
  [0, 'passed', false],
])('after an adjustment of %i points for code that has %s, a suspicion stays: %s', (points, status, stays) => {
  const document = classOf([{ id: 'ann', fate: () => status, ...adjusted(points) }]);
  document.summary.suspects = [{ id: 'ann', reason: 'has the same files as: bob' }];
  expect(openReviews(document).length > 0).toBe(stays);
});
