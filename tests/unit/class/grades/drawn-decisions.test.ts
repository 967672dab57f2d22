import { join } from 'node:path';
import { Chalk } from 'chalk';
import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { fillCanvasExport } from '../../../../src/class/gradebooks/canvas-csv.ts';
import { feedbackOf } from '../../../../src/class/gradebooks/feedback.ts';
import { moodleCsv, moodleTermCsv } from '../../../../src/class/gradebooks/moodle-csv.ts';
import { fillMoodleWorksheet } from '../../../../src/class/gradebooks/moodle-worksheet.ts';
import { plainCsv } from '../../../../src/class/gradebooks/plain-csv.ts';
import { classText } from '../../../../src/class/grades/class-text.ts';
import { compareClasses } from '../../../../src/class/grades/compare-classes.ts';
import { withJudgedResults } from '../../../../src/class/grades/judged-results.ts';
import { makeClassDocument } from '../../../../src/class/grades/make-class-document.ts';
import { classPages } from '../../../../src/class/pages/class-pages.ts';
import { readAdjustments, withAdjustments } from '../../../../src/class/people/adjustments.ts';
import { ClassResults } from '../../../../src/class/record/class-results.ts';
import { checkRecord } from '../../../../src/class/record/journal-record.ts';
import { unitsOf } from '../../../../src/class/record/units.ts';
import { gradeTables } from '../../../../src/class/run/write-grades.ts';
import { Table } from '../../../../src/class/tables/table.ts';
import { termCsv } from '../../../../src/class/term/term-csv.ts';
import { termRow } from '../../../../src/class/term/term-document.ts';
import { termPage } from '../../../../src/class/term/term-page.ts';
import { findFormat, renderReport } from '../../../../src/report/registry.ts';
import { folderWith } from '../../../cli/labs.ts';
import { writeFiles } from '../../../hand-ins.ts';
import { checkProperty } from '../../../property.ts';
import { FACTS } from '../../report/nasty-document.ts';
import { recordOf, run, SPEC } from './small-class.ts';

const IDS = ['ann', 'bob', 'cy'];
const [PART] = SPEC.parts;
const TESTS = PART.tests.map(({ id }) => id);
const LATE = { deadline: '2026-10-01T12:00:00Z', graceMinutes: 0, lateDays: 0, penaltyPerDay: 0.25 };

/** The rules of the manual, apart from all code of labs. An owner is a team, or a student without one. */
class Model {
  worth = [4, 4];
  waive = [];
  /** "WHO TARGET" → the row that counts. */
  rows = new Map();

  constructor(team, works) {
    this.ownerOf = (id) => (team.includes(id) ? 'red' : id);
    this.works = Object.fromEntries([...IDS, 'red'].map((owner, i) => [owner, { ...works[i], version: 0 }]));
  }

  workOf = (id) => this.works[this.ownerOf(id)];
  worthOf = (target) => this.worth[TESTS.indexOf(target)] ?? this.worth[0] + this.worth[1];

  /** What the staff see when they write a row. */
  seen({ who, target }) {
    const { version, results } = this.workOf(who);
    return `${version} ${results[TESTS.indexOf(target)] ?? results}`;
  }

  apply({ tables, change }) {
    if (change?.worth) this.worth = change.worth;
    if (change?.waive) this.waive = change.waive;
    if (change?.results) this.workOf(change.id).results = change.results;
    if (change?.isNewCode) this.workOf(change.id).version++;
    for (const [key, row] of new Map(tables.flat().map((each) => [`${each.who} ${each.target}`, each]))) {
      const old = this.rows.get(key);
      if (row.points === '') this.rows.delete(key);
      else if (old?.points !== row.points || old.reason !== row.reason)
        this.rows.set(key, { ...row, seen: this.seen(row), share: row.points / this.worthOf(row.target) });
    }
  }

  score(id) {
    const rows = [...new Set([id, this.ownerOf(id)])].flatMap((who) =>
      [...this.rows.values()].filter((row) => row.who === who),
    );
    if (rows.some((row) => row.seen !== this.seen(row))) return null;
    const set = (target) =>
      rows.filter((row) => row.target === target).map(({ share }) => share * this.worthOf(target))[0];
    const { results, daysLate } = this.workOf(id);
    const [first, second] = TESTS.map((test, i) => set(test) ?? { passed: this.worth[i], failed: 0 }[results[i]]);
    const added = rows.reduce((sum, { target, points }) => sum + (target === '' ? points : 0), 0);
    const earned = Math.max(0, (set('all') ?? set('2A') ?? first + second) + added);
    return Number.isNaN(earned) ? null : Math.round(100 * earned * (1 - daysLate / 4)) / 100;
  }
}

const folder = folderWith({});

/** One command, with the model's code and verdicts in place of real ones. */
function grade(before, model, tables) {
  const tests = PART.tests.map((test, i) => ({ ...test, points: model.worth[i] }));
  const spec = {
    ...SPEC,
    ...(model.waive.length > 0 && { waive: model.waive }),
    latePolicy: LATE,
    parts: [{ ...PART, points: model.worthOf('2A'), tests }],
  };
  const earlier = before ? withJudgedResults(before.entries, before.document) : [];
  const students = IDS.map((id, i) => ({
    ...{ id, problem: null, isMissing: false, isListed: true, leftOut: [], extension: null, ...earlier[i] },
    student: { email: `${id}@x.edu`, canvas_id: `${i + 1}`, ...(model.ownerOf(id) === 'red' && { group: 'red' }) },
    digest: `${model.ownerOf(id)} ${model.workOf(id).version}`,
    submittedAtMs: Date.parse(LATE.deadline) + 86_400_000 * model.workOf(id).daysLate - 1_000,
  }));
  const files = tables.map((rows, i) => {
    const lines = rows.map(({ who, target, points, reason }) => [who, target, points, reason]);
    writeFiles(folder, { [`${i}.csv`]: ['id,test,points,reason', ...lines].join('\n') });
    return readAdjustments(join(folder, `${i}.csv`));
  });
  const record = JSON.parse(
    JSON.stringify({ type: 'class', entries: withAdjustments(students, files, { spec }).entries }),
  );
  checkRecord(record);
  const units = unitsOf(spec, students).flatMap((unit) => {
    const status = model.works[unit.submissionDigest.split(' ')[0]].results[TESTS.indexOf(unit.testId)];
    return [1, 2].map(() => recordOf(unit, run(status)));
  });
  return { spec, entries: record.entries, document: makeClassDocument(spec, new ClassResults([record, ...units])) };
}

const numberOf = (text) => (text ? Number(text) : null);
const inCsv = (text, column) => {
  const rows = parse(text, { columns: true });
  return IDS.map((id) => numberOf(rows.find((row) => Object.values(row).includes(`${id}@x.edu`))?.[column]));
};
/** A second group of the pattern is a bonus that is shown apart. */
const inText = (textOf, pattern) =>
  IDS.map((id) => {
    const [, points, bonus = 0] = new RegExp(pattern.replace('ID', id)).exec(textOf(id)) ?? [];
    return points === undefined ? null : Math.round(100 * (Number(points) + Number(bonus))) / 100;
  });
const tableOf = (head, rowOf) => new Table('', [head, ...IDS.map((id, i) => rowOf(`${id}@x.edu`, i + 1))].join('\n'));

/** View → the scores that it shows. */
function viewsOf(graded, points) {
  const { document, entries } = graded;
  const [tables, pages] = [gradeTables(document), new Map(classPages(document))];
  const options = { by: 'email', hasBom: false };
  const students = entries.map((entry, i) =>
    termRow({ ...entry, places: [i] }, [graded], { lateDaysMin: 0, lateDaysMax: 0 }),
  );
  const term = { course: '', assignments: [{ id: 'lab', title: 'Lab', deadline: LATE.deadline, points }], students };
  const canvas = tableOf(
    `Student,ID,SIS Login ID,Lab (9)\nPoints Possible,,,${points}`,
    (email, i) => `,${i},${email},`,
  );
  const sheet = tableOf(
    'Identifier,Email address,Grade,Maximum Grade',
    (email, i) => `Participant ${i},${email},,${points}`,
  );
  const withoutTags = (page) => page.replaceAll(/<[^>]*>/g, ' ');
  const lateMarks = document.submissions.filter(({ score, late }) => score !== null && late.factor < 1);
  expect(termPage(term, '..').match(/>late</g) ?? []).toHaveLength(lateMarks.length);
  // The sum of the lines that a student reads.
  const lessLosses = (textOf, pattern) =>
    document.submissions.map((each) => {
      const changes = [...textOf(each).matchAll(pattern)].map(([, change]) => Number(change.replace('−', '-')));
      return each.score === null
        ? null
        : Math.round(100 * changes.reduce((sum, change) => sum + change, points)) / 100 + 0;
    });
  return {
    'losses on the page': lessLosses(({ id }) => pages.get(`submissions/${id}.html`), /<h3><b[^>]*>([^<]*)/g),
    'losses in the feedback': lessLosses(feedbackOf, /^([−+][\d.]+) /gm),
    'grades.json': JSON.parse(tables.get('grades.json')).submissions.map(({ score }) => score),
    'grades.csv': inCsv(tables.get('grades.csv'), 'score'),
    terminal: inText(
      () => classText(document, new Chalk({ level: 0 })),
      '  ID +([\\d.]+) of [\\d.]+(?: \\+ ([\\d.]+) bonus)?',
    ),
    'student’s page': inText(
      (id) => withoutTags(/<header>.*?<\/header>/s.exec(pages.get(`submissions/${id}.html`))[0]),
      '([\\d.]+)\\s+of [\\d.]+ points(?:, plus ([\\d.]+) bonus)?',
    ),
    'class’s page': inText(() => pages.get('index.html'), '"id":"ID"[^{}]*"score":([\\d.]+)'),
    'term’s page': inText(() => withoutTags(termPage(term, '..')), ' ID\\s+([\\d.]+) (?:\\+ ([\\d.]+) bonus)?'),
    'term’s table': inCsv(termCsv(term, options), 'score'),
    spreadsheet: inCsv(plainCsv(document, options), 'score'),
    Canvas: inCsv(fillCanvasExport(canvas, document, { assignment: 'Lab' }).text, 'Lab (9)'),
    'Moodle’s worksheet': inCsv(fillMoodleWorksheet(sheet, document, {}).text, 'Grade'),
    'Moodle’s import': inCsv(moodleCsv(document, options), 'Grade'),
    'Moodle’s term': inCsv(moodleTermCsv([{ ...document, title: 'Lab' }], options).text, 'Lab'),
  };
}

/** The tallies and the waivers, which no adjustment changes, and the figures of the class. */
function expectSameFacts({ document }, model) {
  const [pages, terminal] = [new Map(classPages(document)), classText(document, new Chalk({ level: 0 }))];
  const rows = parse(gradeTables(document).get('grades.csv'), { columns: true });
  const index = pages.get('index.html');
  const figures = /<b>([\d.]+)<\/b> mean.*?<b>([\d.]+)<\/b> median/.exec(index);
  expect(figures?.slice(1)).toEqual(/mean ([\d.]+), median ([\d.]+)/.exec(terminal)?.slice(1));
  expect(index.includes(`Waived rules</dt><dd>${model.waive.join(', ')}<`)).toBe(model.waive.length > 0);
  for (const [i, each] of document.submissions.entries()) {
    const [page, { results }] = [pages.get(`submissions/${each.id}.html`), model.workOf(each.id)];
    for (const text of [page, feedbackOf(each)]) {
      expect(text.match(/(?<=made the rule )\S+/g) ?? []).toEqual(model.waive);
      expect(text.match(/the staff (set|added|deducted|left)/g) ?? []).toHaveLength(each.adjustments?.length ?? 0);
    }
    const { tests } = JSON.parse(renderReport(findFormat('gradescope'), each.report, FACTS));
    expect(tests.slice(0, 2).map(({ score }) => score)).toEqual(
      results.map((result, test) => (result === 'passed' ? model.worth[test] : 0)),
    );
    if (each.score === null) continue;
    const passed = `${results.filter((result) => result === 'passed').length}`;
    expect([
      /The course’s tests: (\d) of 2/.exec(page)[1],
      /Passed tests: (\d)/.exec(page)?.[1] ?? '0',
      new RegExp(`  ${each.id} .* course (\\d)/2`).exec(terminal)[1],
      rows[i].course_passed,
    ]).toEqual(new Array(4).fill(passed));
  }
}

const status = fc.constantFrom('passed', 'passed', 'failed', 'failed', 'inconclusive');
const results = fc.tuple(status, status);
const work = fc.record({ results, daysLate: fc.constantFrom(0, 0, 1, 2) });
const rowOf = (targets, points) =>
  fc.record({
    who: fc.constantFrom('red', 'red', ...IDS),
    target: fc.constantFrom(...targets),
    points: fc.constantFrom('', ...points),
    reason: fc.constantFrom('seen', 'seen again'),
  });
const row = fc.oneof(rowOf([''], [-6, -2, 3]), rowOf([...TESTS, '2A', 'all'], [0, 2]));
const command = fc.record({
  tables: fc.array(fc.uniqueArray(row, { selector: ({ who, target }) => who + target, maxLength: 4 }), {
    maxLength: 2,
  }),
  change: fc.oneof(
    fc.constant(undefined),
    fc.record({ waive: fc.subarray(['raft.higher-term-wins', 'raft.persist-before-reply']) }),
    fc.record({ worth: fc.constantFrom([4, 4], [2, 8], [8, 8]) }),
    fc.record({ id: fc.constantFrom(...IDS), results, isNewCode: fc.boolean() }),
  ),
});

checkProperty(
  'every view and export has the model’s score, losses and tallies after any adjustments, waivers, regrades and recounts',
  fc.property(
    fc.subarray(IDS, { minLength: 1 }),
    fc.tuple(work, work, work, work),
    fc.array(command, { minLength: 2, maxLength: 6 }),
    (team, works, commands) => {
      const model = new Model(team, works);
      let graded: ReturnType<typeof grade> | undefined;
      for (const each of commands) {
        const [before, scoresBefore] = [graded, IDS.map((id) => model.score(id))];
        model.apply(each);
        graded = grade(before, model, each.tables);
        const [scores, points] = [IDS.map((id) => model.score(id)), model.worthOf('all')];
        const capped = scores.map((score) => score && Math.min(score, points));
        for (const [view, shown] of Object.entries(viewsOf(graded, points)))
          expect(shown, view).toEqual(view.startsWith('Moodle') ? capped : scores);
        expectSameFacts(graded, model);
        if (before === undefined) continue;
        const { lowered, raised, other } = compareClasses(before.document, graded.document);
        const changed = new Map([...lowered, ...raised, ...other].map(({ id, after }) => [id, after]));
        expect(
          IDS.map((id, i) => (changed.has(id) ? changed.get(id) : scoresBefore[i])),
          'labs diff',
        ).toEqual(scores);
      }
    },
  ),
  50,
);
