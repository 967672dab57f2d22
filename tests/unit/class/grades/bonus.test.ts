import { Chalk } from 'chalk';
import { parse } from 'csv-parse/sync';
import { expect, test } from 'vitest';
import { feedbackOf } from '../../../../src/class/gradebooks/feedback.ts';
import { plainCsv } from '../../../../src/class/gradebooks/plain-csv.ts';
import { markOfGrade } from '../../../../src/class/grades/bonus.ts';
import { classCsv } from '../../../../src/class/grades/class-csv.ts';
import { classSchema } from '../../../../src/class/grades/class-document.ts';
import { classText } from '../../../../src/class/grades/class-text.ts';
import { compareClasses } from '../../../../src/class/grades/compare-classes.ts';
import { changesText, markChanges } from '../../../../src/class/grades/mark-changes.ts';
import { secondLooks } from '../../../../src/class/grades/second-looks.ts';
import { classPages } from '../../../../src/class/pages/class-pages.ts';
import { termCsv } from '../../../../src/class/term/term-csv.ts';
import { termRow } from '../../../../src/class/term/term-document.ts';
import { termPage } from '../../../../src/class/term/term-page.ts';
import { tallyLine } from '../../../../src/report/closing-lines.ts';
import { shortMark } from '../../../../src/report/mark.ts';
import { findFormat, renderReport } from '../../../../src/report/registry.ts';
import { FACTS } from '../../report/nasty-document.ts';
import { classOf, gradeOf, SPEC } from './small-class.ts';

const PLAIN = new Chalk({ level: 0 });
const [PART] = SPEC.parts;
const EXTRA = { id: '2A/many-elections', title: 'a challenge', points: 1, isOptional: true };
const WITH_BONUS = { ...SPEC, parts: [{ ...PART, tests: [...PART.tests, EXTRA] }] };
const failing =
  (id: string) =>
  ({ testId }) =>
    testId === id ? 'failed' : 'passed';
const LOSER = { id: 'ann', fate: failing('2A/re-election') };
const adjusted = (points, target?) => ({ adjustments: [{ points, target, reason: 'seen', digest: 'code of ann' }] });
const gradedClass = (student) => ({
  spec: WITH_BONUS,
  entries: [{ id: 'ann', student: {} }],
  document: classOf([student], WITH_BONUS),
});

/** The bonus makes up exactly for the lost point. */
const lost = gradedClass(LOSER);
const { document } = lost;
const [grade] = document.submissions;

test.each([
  ['a failed required test', {}, '2 of 3 + 1 bonus'],
  ['a failed optional test', { fate: failing(EXTRA.id) }, '3 of 3'],
  ['a bonus from the staff', adjusted(2), '2 of 3 + 3 bonus'],
  ['a deduction', adjusted(-1), '1 of 3 + 1 bonus'],
  ['a deduction beyond the required points', adjusted(-2.5), '0 of 3 + 0.5 bonus'],
  ['a granted test', adjusted(1, { id: '2A/re-election', points: 1 }), '3 of 3 + 1 bonus'],
  ['a part that the staff have set', adjusted(3, { id: '2A', points: 3 }), '3 of 3'],
  ['a score that the staff have set', adjusted(4, { id: 'all', points: 3 }), '3 of 3 + 1 bonus'],
])('the mark after %s', (_, facts, mark) => {
  expect(shortMark(markOfGrade(gradeOf({ ...LOSER, ...facts }, WITH_BONUS)))).toBe(mark);
});

test('lateness reduces both kinds of points, and a grade that was stored without its bonus shows it', () => {
  expect(shortMark(markOfGrade({ ...grade, score: 1.5, bonus: undefined }))).toBe('1 of 3 + 0.5 bonus');
});

test('the staff and the student read the required points and the bonus apart', () => {
  const pages = new Map(classPages(document));
  expect(classText(document, PLAIN)).toContain('ann  2 of 3 + 1 bonus 2A 2/3 + 1 bonus');
  expect(pages.get('index.html')).toContain('2 + 1 bonus');
  expect(pages.get('submissions/ann.html')).toContain('<strong>2</strong> of 3 points, plus 1 bonus point');
  expect(feedbackOf(grade)).toContain('2A: 2 of 3 points, plus 1 bonus point');
  expect(secondLooks(grade)).toEqual(['2A: its bonus makes up for failed tests: 2 of 3 points, plus 1 bonus point']);
});

test.each(['text', 'list', 'markdown', 'gradescope', 'autolab', 'prairielearn', 'classroom50-release'])(
  'so does the reader of the format %s',
  (name) => {
    expect(renderReport(findFormat(name), grade.report, FACTS)).toContain('2 of 3 points, plus 1 of 1 bonus point');
  },
);

test('a change between required and bonus points is told, although the score stays', () => {
  const mended = gradedClass({ id: 'ann', fate: failing(EXTRA.id) });
  expect(changesText(markChanges(lost, mended))).toContain('ann: 2 + 1 bonus → 3');
  expect(compareClasses(document, mended.document).other).toMatchObject([{ bonus: { before: 1, after: 0 } }]);
});

test('a term has the bonus of each assignment, and their sum', () => {
  const row = termRow({ id: 'ann', student: {}, places: [0, 0] }, [lost, lost], { lateDaysMin: 0, lateDaysMax: 0 });
  const term = { course: '', assignments: ['a', 'b'].map((id) => ({ id, title: id, points: 3 })), students: [row] };
  expect(termPage(term, '..')).toMatch(/>2 \+ 1 bonus<.*>4 of 6 \+ 2 bonus</);
  expect(parse(termCsv(term, { hasBom: false }), { columns: true })).toMatchObject([{ score: '6', bonus: '2' }]);
});

test('the formats for programs keep their sums, and gain the bonus', () => {
  expect(classSchema.parse(document).submissions).toMatchObject([{ score: 3, points: 3, bonus: 1 }]);
  expect(grade.report.summary).toMatchObject({ earned: 3, points: 4, bonus: 1 });
  expect(tallyLine(grade.report, PLAIN)).toMatch(/\n\d+ passed, \d+ failed {3}3 of 4 points$/);
  for (const table of [classCsv(document), plainCsv(document, { hasBom: false })]) {
    expect(parse(table, { columns: true })).toMatchObject([{ score: '3', max_score: '3', bonus: '1' }]);
    expect(table).toMatch(/^"(student_id|assignment)".*,"bonus"\n/);
  }
  expect(classCsv(classOf([LOSER]))).not.toContain('bonus');
});
