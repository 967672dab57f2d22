import { Chalk } from 'chalk';
import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { plainCsv } from '../../../../src/class/gradebooks/plain-csv.ts';
import { classCsv } from '../../../../src/class/grades/class-csv.ts';
import { classFigures } from '../../../../src/class/grades/class-figures.ts';
import { classText } from '../../../../src/class/grades/class-text.ts';
import { rankingsOf } from '../../../../src/class/grades/rankings.ts';
import { scoreNotes } from '../../../../src/class/grades/shown-student.ts';
import { gradingState } from '../../../../src/class/live/graded-class.ts';
import { classPages } from '../../../../src/class/pages/class-pages.ts';
import { heatMap } from '../../../../src/class/pages/heat-map.ts';
import { Pseudonyms } from '../../../../src/class/people/pseudonyms.ts';
import { CourseSecret } from '../../../../src/class/record/course-secret.ts';
import { testHeading } from '../../../../src/class/run/student-case.ts';
import { termCsv } from '../../../../src/class/term/term-csv.ts';
import { termRow } from '../../../../src/class/term/term-document.ts';
import { termPage } from '../../../../src/class/term/term-page.ts';
import { termText } from '../../../../src/class/term/term-text.ts';
import { checkProperty } from '../../../property.ts';
import { NOTED_SPEC, notedStudent } from './noted-class.ts';
import { classOf, gradeOf } from './small-class.ts';

const PLAIN = new Chalk({ level: 0 });

const gradeWith = (facts) => classOf([notedStudent('ann', facts)], NOTED_SPEC).submissions[0];

test.each([
  [{}, []],
  [{ daysLate: 1 }, ['1 late day']],
  [{ daysLate: 2 }, ['late: 3 × 0.75']],
  [{ daysLate: 2, work: 'undecided' }, ['late']],
  [{ added: -1, daysLate: 2 }, ['adjusted: −1', 'late: 2 × 0.75']],
  [{ added: 0 }, ['adjusted']],
  [{ work: 'waived' }, ['waiver']],
  [{ work: 'absent', isExcused: true }, ['excused']],
])('with %j, the score has the notes %j', (facts, labels) => {
  expect(scoreNotes(gradeWith(facts)).map(({ label }) => label)).toEqual(labels);
});

const sectionOf = (page, id) => new RegExp(`<h2 id="${id}">.*?</section>`, 's').exec(page)?.[0] ?? '';
const rowsOf = (page, section, id) =>
  (sectionOf(page, section).match(/<tr>.*?<\/tr>/gs) ?? []).filter((row) =>
    row.includes(`<th scope="row"><a href="submissions/${id}.html"`),
  );
const textOf = (markup) => markup.replaceAll(/<[^>]*>/g, '');

function liveOf(document) {
  const ids = document.submissions.map(({ id }) => id);
  const graded = {
    document,
    keys: new Map(ids.map((id) => [id, id])),
    results: { entries: ids.map((id) => ({ id })) },
  };
  return gradingState({ ...graded, folder: {} }, { hasStopped: true });
}

/** A term whose assignments have the same students in the same order. The first one has their names. */
function termOf(...documents) {
  const entries = documents[0].submissions;
  const classes = documents.map((document) => ({ document, entries, spec: NOTED_SPEC }));
  return {
    course: '',
    assignments: documents.map((_, i) => ({ id: `lab${i}`, title: `Lab ${i}`, deadline: '', points: 3 })),
    students: entries.map((entry, place) =>
      termRow({ ...entry, places: documents.map(() => place) }, classes, { lateDaysMin: 0, lateDaysMax: 0 }),
    ),
  };
}

/** A student's row in the terminal and in the page of a term. */
const termRowsOf = (term, i) => [
  termText(term).split('\n')[i + 1],
  textOf(sectionOf(termPage(term, '..'), 'marks').match(/<tr>.*?<\/tr>/gs)[i + 1]),
];

const student = fc.record({
  work: fc.constantFrom('passed', 'passed', 'failed', 'waived', 'undecided', 'absent'),
  daysLate: fc.constantFrom(0, 1, 2),
  added: fc.constantFrom(undefined, -1, 2),
  isExcused: fc.constantFrom(false, false, true),
  group: fc.constantFrom(undefined, 'red', 'blue'),
  cost: fc.integer({ min: 1, max: 3 }),
});

checkProperty(
  'whatever bears on a score stands beside it in every view, and so does the group',
  fc.property(fc.array(student, { minLength: 1, maxLength: 5 }), (students) => {
    // All code that passes runs alike, so that it needs review.
    const document = classOf(
      students.map((facts, i) => notedStudent(`s${i}`, { ...facts, runsAs: 'alike' })),
      NOTED_SPEC,
    );
    const pages = new Map(classPages(document));
    const [index, terminal, live] = [pages.get('index.html'), classText(document, PLAIN), liveOf(document)];
    const [term, options] = [termOf(document), { hasBom: false }];
    const [table, exported, termTable] = [classCsv(document), plainCsv(document, options), termCsv(term, options)].map(
      (text) => parse(text, { columns: true }),
    );
    for (const [i, { work, daysLate, added, isExcused, group }] of students.entries()) {
      const grade = document.submissions[i];
      const { id, score } = grade;
      const notes = scoreNotes(grade);
      expect(notes.map(({ kind }) => kind)).toEqual(
        [
          work === 'waived' && 'waiver',
          added !== undefined && 'adjusted',
          daysLate > 0 && work !== 'absent' && 'late',
          isExcused && 'excused',
        ].filter(Boolean),
      );
      const labels = notes.map(({ label }) => label);
      const rows = ['look', 'second-look', 'adjustments', 'rankings'].flatMap((section) => rowsOf(index, section, id));
      for (const text of [new RegExp(`^  ${id} .*`, 'm').exec(terminal)[0], ...rows.map(textOf)])
        for (const word of [...labels, ...(group ? [`group ${group}`] : [])]) expect(text).toContain(word);
      expect(rowsOf(index, 'rankings', id)).toHaveLength(['passed', 'waived'].includes(work) ? 1 : 0);
      expect(rowsOf(index, 'look', id).length).toBeLessThan(2);
      for (const drawn of [heatMap(document, new Map()).submissions[i], live[`student ${id}`]])
        expect([drawn.notes, drawn.group]).toEqual([notes, group]);

      const head = textOf(/<header>.*?<\/header>/s.exec(pages.get(`submissions/${id}.html`))[0]);
      for (const word of score === null ? [] : labels) expect(head).toContain(word);
      expect([head, exported[i].note].map((text) => text.includes('excused'))).toEqual([isExcused, isExcused]);
      for (const line of notes.flatMap(({ kind, lines }) => (kind === 'excused' ? [] : lines)))
        for (const row of [table[i], exported[i], ...(score === null || isExcused ? [] : [termTable[i]])])
          expect(Object.values(row).join()).toContain(line);
      // The terminal of a term writes a free late day as `1 d`.
      const ofTerm = isExcused ? ['excused'] : score === null ? [] : labels;
      for (const text of termRowsOf(term, i))
        for (const word of [...ofTerm, ...(group ? [`group ${group}`] : [])])
          expect(text.replace(/\b1 d\b/, '1 late day')).toContain(word);
      expect(termTable[i].group_lab0 || undefined).toBe(group);
      expect([table[i].group || undefined, table[i].excused === 'yes']).toEqual([group, isExcused]);
    }

    const counted = document.submissions.filter((_, i) => !students[i].isExcused);
    const scores = counted.flatMap(({ score }) => score ?? []);
    const { mean, basis, missing, excused } = classFigures(document);
    expect(mean ?? 0).toBeCloseTo(
      scores.reduce((sum, each) => sum + each / scores.length, 0),
      1,
    );
    expect(document.summary.mean).toBe(mean);
    expect(excused).toBe(students.length - counted.length);
    expect(missing).toBe(students.filter(({ work, isExcused }) => work === 'absent' && !isExcused).length);
    expect(Number(/(\d+) not handed in:/.exec(index)?.[1] ?? 0)).toBe(missing);
    expect(JSON.stringify(live.overview.concerns).split('not handed in')).toHaveLength(missing + 1);
    if (mean !== null) for (const text of [index, terminal, live.overview.basis]) expect(text).toContain(basis);
  }),
  40,
);

test.each([
  ['one group once', [{ group: 'red' }, { group: 'red' }], ['group red']],
  ['two groups beside their marks', [{ group: 'red' }, { group: 'blue' }], ['group red', 'group blue']],
])('a term names %s', (_, facts, groups) => {
  const term = termOf(...facts.map((each) => classOf([notedStudent('ann', each)], NOTED_SPEC)));
  for (const text of termRowsOf(term, 0)) expect(text.match(/group (red|blue)/g)).toEqual(groups);
});

test('a term does not name the group of a pseudonym', () => {
  const students = [notedStudent('ann', { group: 'Reds' }), notedStudent('pseudonym')];
  const term = termOf(...students.map((each) => classOf([each], NOTED_SPEC)));
  expect(term.students).toMatchObject([{ id: 'pseudonym' }]);
  expect(JSON.stringify(term)).not.toContain('Reds');
});

test('the mean says what it includes, also if an earlier release has stored another one', () => {
  const facts = [{ daysLate: 2 }, { added: -1 }, { work: 'failed', isExcused: true }];
  const document = classOf(
    facts.map((each, i) => notedStudent(`s${i}`, each)),
    NOTED_SPEC,
  );
  expect(classText({ ...document, summary: { ...document.summary, mean: 1.42 } }, PLAIN)).toContain(
    '3 submissions, 2 graded, 1 excused   mean 2.13, median 2.13 of 3 (after adjustments and late penalties, without 1 excused student)',
  );
});

test('grades.csv keeps its columns and their values, and has the new ones at its end', () => {
  const [plain, noted] = [{}, { isExcused: true, group: '=red' }].map((facts) =>
    parse(
      classCsv(classOf([notedStudent('ann', facts), notedStudent('bob', { ...facts, work: 'absent' })], NOTED_SPEC)),
    ),
  );
  expect(noted).toEqual(plain.map((row, i) => [...row, ...(i === 0 ? ['group', 'excused'] : ["'=red", 'yes'])]));
});

test('a team takes one place in a ranking, and a tutorial group one for each submission', () => {
  const [ann, bob] = ['ann', 'bob'].map((id) => notedStudent(id, { group: 'red', cost: 1 }));
  const others = ['cy', 'di'].map((id) => notedStudent(id, { group: 'blue', cost: 2 }));
  const [{ places }] = rankingsOf(classOf([ann, { ...bob, digest: 'code of ann' }, ...others], NOTED_SPEC));
  expect(places.map(({ rank, grades }) => `${rank} ${grades.map(({ id }) => id)}`)).toEqual([
    '1 ann,bob',
    '2 cy',
    '2 di',
  ]);
});

test('an anonymous run keeps the excuses and the groups, but not their names', () => {
  const { student } = notedStudent('ann', { isExcused: true, group: 'Reds' });
  const secret = new CourseSecret('a secret of the staff');
  const { entries } = new Pseudonyms(secret, [{ id: 'ann', student, problem: null, leftOut: [] }]);
  const table = classCsv(classOf(entries));
  expect(parse(table, { columns: true })).toMatchObject([{ excused: 'yes', group: secret.pseudonym('group Reds') }]);
  expect(table).not.toMatch(/Reds|ann/);
});

test('a student with two kinds of copies needs one review, which names the others', () => {
  const [ann, bob, cy] = ['ann', 'bob', 'cy'].map((id) => notedStudent(id, { runsAs: 'alike' }));
  const document = classOf([ann, { ...bob, digest: 'code of ann' }, cy], NOTED_SPEC);
  const index = new Map(classPages(document)).get('index.html');
  const { concerns } = liveOf(document).overview;
  expect([/Needs review: (\d)/.exec(index)[1], concerns.length]).toEqual(['3', 3]);
  for (const text of [textOf(rowsOf(index, 'look', 'ann')[0]), JSON.stringify(concerns[0]), classText(document, PLAIN)])
    expect(text).toMatch(/same files as: bob \(BOB\).*exactly like: cy \(CY\)/s);
});

test.each([
  [() => 'failed', 'failed'],
  [() => 'inconclusive', 'no verdict'],
  [({ seed }) => (seed === 1 ? 'passed' : 'failed'), 'passed with 1 of 2 seeds'],
])('labs verify says that a test has passed only if it has with some seed (%#)', (fate, outcome) => {
  expect(testHeading(gradeOf({ fate }).tests[0])).toBe(`2A/initial-election: 0 of 2, ${outcome}`);
});
