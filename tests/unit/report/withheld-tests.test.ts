import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { feedbackOf } from '../../../src/class/gradebooks/feedback.ts';
import { classPages } from '../../../src/class/pages/class-pages.ts';
import { heatMap } from '../../../src/class/pages/heat-map.ts';
import { submissionPage } from '../../../src/class/pages/submission-page.ts';
import { testOfSpec } from '../../../src/class/record/grade-spec.ts';
import { makeDocument } from '../../../src/report/document.ts';
import { findFormat, renderReport } from '../../../src/report/registry.ts';
import { TEST_PASSES } from '../../../src/testkit/lab-test/test-run.ts';
import { checkProperty } from '../../property.ts';
import { classOf, run, SPEC } from '../class/grades/small-class.ts';
import { FACTS } from './nasty-document.ts';

const IDS = ['kv/TestSecret', 'kv/TestPut', 'kv/TestGet', 'log/TestSecret'];
const WITHHELD = IDS.filter((id) => id.endsWith('Secret'));
const PLATFORMS = ['autolab', 'classroom50', 'classroom50-release', 'prairielearn', 'check50', 'github-classroom'];
const originals = IDS.map((id) => ({
  id,
  package: id.split('/')[0],
  name: id.split('/')[1],
  digest: 'd',
  ...(WITHHELD.includes(id) && { isHidden: true }),
}));
const parts = ['kv', 'log'].map((part) => {
  const tests = IDS.filter((id) => id.startsWith(part)).map((id) => ({ id, title: id, points: 1, isOptional: false }));
  return { id: part, title: part, points: tests.length, tests };
});
const spec = {
  ...SPEC,
  parts,
  hints: 'scenario',
  withheld: WITHHELD,
  handout: { digest: 'h', studentFiles: [], originals, hasHidden: true },
};

/** @param statuses in the order of `IDS`. */
function seenByStudent(statuses, visibility) {
  const results = IDS.map((id, place) => {
    const { failure, ...facts } = run(statuses[place]);
    return {
      plannedRun: { test: testOfSpec(spec, id), seed: 1 },
      run: { ...facts, durationMs: 1, events: 9, failure: failure && { ...failure, property: TEST_PASSES } },
    };
  });
  const document = makeDocument(results, {
    course: { ...spec, hasVerdicts: true },
    submission: '.',
    replay: { course: 'handout', overrides: [] },
    hiding: () => true,
  });
  const facts = { ...FACTS, visibility: new Map(WITHHELD.map((id) => [id, visibility])) };
  const render = (name) => renderReport(findFormat(name), document, facts);
  const { extra_data: _, tests, ...gradescope } = JSON.parse(render('gradescope'));
  expect(
    tests.slice(0, IDS.length).map(({ score }) => score),
    'withheld tests still count',
  ).toEqual(statuses.map((each) => Number(each === 'passed')));
  // The results decide whether the deduction is cut short at 0, and whether the bonus is outdated.
  const judged = Object.fromEntries(IDS.map((id) => [id, 1]));
  const adjustments = [
    { points: -3, reason: 'style' },
    { points: 0.5, reason: 'report', results: judged },
  ].map((each) => ({ ...each, digest: 'code of ann' }));
  const fate = ({ testId }) => statuses[IDS.indexOf(testId)];
  const firstFacts = ({ testId }) => ({ measures: [{ name: `cost of ${testId}`, value: 7 }] });
  const graded = classOf([{ id: 'ann', fate, adjustments, firstFacts }], spec);
  return {
    gradescope: { ...gradescope, tests: tests.filter((test) => test.visibility === 'visible') },
    others: PLATFORMS.map(render),
    page: submissionPage(graded.submissions[0], graded),
    feedback: feedbackOf(graded.submissions[0]),
  };
}

const status = fc.constantFrom('passed', 'failed', 'timeout', 'crashed', 'inconclusive', 'harness-error');
const two = fc.tuple(status, status);

checkProperty(
  'nothing that a student sees changes with the results of withheld tests',
  fc.property(
    two,
    two,
    two,
    fc.constantFrom('hidden', 'after_due_date', 'after_published'),
    (open, some, others, visibility) => {
      const [before, after] = [some, others].map(([first, last]) => seenByStudent([first, ...open, last], visibility));
      expect(after).toEqual(before);
      expect(after.page).toContain('kv/TestPut');
      expect(after.page).not.toContain('Secret');
      expect(after.page.includes('cost of kv/TestPut (kv/TestPut)</bdi>: <b>7</b>')).toBe(open[0] === 'passed');
      for (const text of [after.page, after.feedback])
        expect(text).toMatch(/added 0.5 points: report.*deducted 3 points: style/s);
    },
  ),
  60,
);

test.each([[WITHHELD], [[]]])(
  'with %j withheld, each cell of the map leads somewhere, and the staff learn how to see a hidden failure',
  (withheld) => {
    const document = classOf([{ id: 'ann', fate: () => 'failed' }], { ...spec, withheld });
    const pages = new Map(classPages(document));
    const { tests, submissions } = heatMap(document, new Map());
    for (const [column, { id, anchor, isWithheld }] of tests.entries()) {
      expect(pages.get(isWithheld ? 'index.html' : 'submissions/ann.html')).toContain(`id="${anchor}"`);
      expect(submissions[0].reasons[column].includes('labs verify RUN --student ann')).toBe(WITHHELD.includes(id));
    }
    expect(pages.get('index.html')).toContain('<code>labs verify RUN --student ID</code>');
  },
);

const UNBUILT = { status: 'build-error', failure: { ...run('failed').failure, kind: 'build' } };

test.each([
  [{ absentCode: ['kv (a link)'], runFacts: UNBUILT }, 'lacks the files of kv (a link)'],
  [{ absentCode: ['kv (an empty submodule)'], stubs: ['kv'] }, 'lacks the files of kv (an empty submodule)'],
])('although tests are withheld, a student learns that the code needs review (%#)', (handIn, reason) => {
  const graded = classOf([{ id: 'ann', fate: () => 'failed', ...handIn }], spec);
  const [grade] = graded.submissions;
  expect(submissionPage(grade, graded).split('Needs review by the staff')[1]).toContain(reason);
  expect(feedbackOf(grade)).toContain(reason);
});

test('a student sees the adjustment of a part only if the part has no withheld test', () => {
  const adjustments = parts.map(({ id, points }) => ({
    target: { id, points },
    points: 0.5,
    reason: `appeal on ${id}`,
    digest: 'code of ann',
  }));
  const graded = classOf([{ id: 'ann', fate: () => 'failed', adjustments }], { ...spec, withheld: ['kv/TestSecret'] });
  const [grade] = graded.submissions;
  expect(feedbackOf(grade)).toMatch(/^kv: 0 of 2 points\nlog: 0.5 of 1 points\n/);
  for (const text of [feedbackOf(grade), submissionPage(grade, graded)])
    expect(text.match(/appeal on \w+/g)).toEqual(['appeal on log']);
});

test('a student does not learn of a review that only a withheld test has caused', () => {
  const [passing, failing] = ['passed', 'failed'].map((secret) => {
    const fate = ({ testId }) => (WITHHELD.includes(testId) ? secret : 'passed');
    const graded = classOf([{ id: 'ann', fate, handouts: ['.', 'copy'] }], spec);
    const [grade] = graded.submissions;
    return { status: grade.status, seen: [submissionPage(grade, graded), feedbackOf(grade)] };
  });
  expect([passing.status, failing.status]).toEqual(['graded', 'incomplete']);
  expect(failing.seen).toEqual(passing.seen);
});
