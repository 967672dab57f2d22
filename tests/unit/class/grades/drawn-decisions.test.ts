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
import { openReviews } from '../../../../src/class/grades/open-reviews.ts';
import { gradingState } from '../../../../src/class/live/graded-class.ts';
import { classPages } from '../../../../src/class/pages/class-pages.ts';
import { heatMap } from '../../../../src/class/pages/heat-map.ts';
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
import { BROKEN_RULE, IDS, Model, PART, TESTS } from './marking-model.ts';
import { recordOf, run, SPEC } from './small-class.ts';

const LATE = { deadline: '2026-10-01T12:00:00Z', graceMinutes: 0, lateDays: 0, penaltyPerDay: 0.25 };

const folder = folderWith({});

function handInOf(model, id) {
  const { isAbsent, version, daysLate } = model.workOf(id);
  if (isAbsent) return { isMissing: true, problem: 'nothing was submitted', digest: '', submittedAtMs: null };
  const submittedAtMs = Date.parse(LATE.deadline) + 86_400_000 * daysLate - 1_000;
  return { isMissing: false, problem: null, digest: `${model.ownerOf(id)} ${version}`, submittedAtMs };
}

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
    ...{ id, isListed: true, leftOut: [], extension: null, ...earlier[i] },
    student: { email: `${id}@x.edu`, canvas_id: `${i + 1}`, ...(model.ownerOf(id) === 'red' && { group: 'red' }) },
    ...handInOf(model, id),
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
    const [owner] = unit.submissionDigest.split(' ');
    const status = model.resultsOf(owner)[TESTS.indexOf(unit.testId)];
    if (status === 'unrun') return [];
    const breach = { ...run('failed').failure, rule: BROKEN_RULE, reason: 'waived', key: 'breach' };
    const findings = model.sparedOf(owner).includes(unit.testId) && { findings: [breach] };
    return [1, 2].map(() => recordOf(unit, { ...run(status), ...findings }));
  });
  const results = new ClassResults([record, ...units]);
  const document = makeClassDocument(spec, results);
  const keys = new Map(IDS.map((id) => [id, id]));
  const state = gradingState({ folder: { spec }, results, document, keys }, { hasStopped: true });
  return { spec, entries: record.entries, document, live: IDS.map((id) => state[`student ${id}`]) };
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
  const lateMarks = document.submissions.filter(({ score, late }) => score !== null && late?.factor < 1);
  expect(termPage(term, '..').match(/>late: /g) ?? []).toHaveLength(lateMarks.length);
  // The sum of the lines that a student reads.
  const lessLosses = (textOf, pattern) =>
    document.submissions.map((each) => {
      const changes = [...textOf(each).matchAll(pattern)].map(([, change]) => Number(change.replace('−', '-')));
      return each.score === null
        ? null
        : Math.round(100 * changes.reduce((sum, change) => sum + change, points)) / 100 + 0;
    });
  return {
    'losses on the page': lessLosses(({ id }) => pages.get(`submissions/${id}.html`), /<h3><b class[^>]*>([^<]*)/g),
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
    'class’s page': inText(() => pages.get('index.html'), '"id":"ID"(?:(?!"score").)*"score":([\\d.]+)'),
    'live class': graded.live.map(({ score }) => score),
    'term’s page': inText(
      () => withoutTags(termPage(term, '..')),
      ' ID\\s+(?:group +\\w+ +)?([\\d.]+) (?:\\+ ([\\d.]+) bonus)?',
    ),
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
    const page = pages.get(`submissions/${each.id}.html`);
    const results = model.resultsOf(each.id);
    const decisions = [each.adjustments ?? [], each.outdatedAdjustments ?? []].flat();
    // The page of a student with neither code nor a score says only that.
    for (const text of each.status === 'missing' ? [] : [page, feedbackOf(each)]) {
      expect(text.match(/(?<=made the rule )\S+/g) ?? []).toEqual(model.waive);
      expect(text.match(/(?<!since )the staff (set|added|deducted|left)/g) ?? []).toHaveLength(decisions.length);
    }
    const { tests } = JSON.parse(renderReport(findFormat('gradescope'), each.report, FACTS));
    expect(tests.slice(0, 2).map(({ score }) => score)).toEqual(
      results.map((result, test) => (result === 'passed' ? model.worth[test] : 0)),
    );
    if (each.score === null || model.workOf(each.id).isAbsent) continue;
    const passed = `${results.filter((result) => result === 'passed').length}`;
    expect([
      /The course’s tests: (\d) of 2/.exec(page)[1],
      /Passed tests: (\d)/.exec(page)?.[1] ?? '0',
      new RegExp(`  ${each.id} .* course (\\d)/2`).exec(terminal)[1],
      rows[i].course_passed,
    ]).toEqual(new Array(4).fill(passed));
  }
}

const linesOf = ({ notes }) => notes.flatMap(({ lines }) => lines).join('\n');

/** What the views say about each student, besides the score. */
function expectSameStories({ document, live }, model) {
  const pages = new Map(classPages(document));
  const terminal = classText(document, new Chalk({ level: 0 }));
  const rows = parse(gradeTables(document).get('grades.csv'), { columns: true });
  const map = heatMap(document, new Map()).submissions;
  const waivers = /<h2 id="waivers">.*?<\/section>/s.exec(pages.get('index.html'))?.[0] ?? '';
  const helped = IDS.filter((id) => model.sparedOf(id).length > 0);
  expect(waivers.match(/(?<=html"><bdi>)\w+/g) ?? []).toEqual(helped);
  expect(new RegExp(`^  ${BROKEN_RULE}: (.*)`, 'm').exec(terminal)?.[1]).toBe(
    model.waive.includes(BROKEN_RULE) ? helped.join(', ') || 'nobody' : undefined,
  );
  for (const [i, each] of document.submissions.entries()) {
    const { id } = each;
    const { isAbsent } = model.workOf(id);
    const results = model.resultsOf(id);
    const [page] = /<header>.*<\/main>/s.exec(pages.get(`submissions/${id}.html`));
    const ofStudent = [page, feedbackOf(each)];
    const line = new RegExp(`^  ${id} .*`, 'm').exec(terminal)[0];
    const notes = linesOf(live[i]);

    // No view loses a bonus or a deduction, even while the staff must review it.
    const ofStaff = [notes, rows[i].adjustments ?? '', linesOf(map[i])];
    for (const text of each.status === 'missing' ? ofStaff : [...ofStaff, ...ofStudent]) {
      const added = [...text.matchAll(/(?<!since )the staff (added|deducted) (\d)/g)];
      const points = added.map(([, verb, number]) => (verb === 'added' ? +number : -number));
      expect(points.sort()).toEqual(model.addedTo(id).sort());
    }
    const bonuses = [
      each.bonus,
      live[i].bonus,
      rows[i].bonus,
      ...[line, page, map[i].scoreText ?? ''].map((text) => /([\d.]+) bonus/.exec(text)?.[1]),
    ];
    expect(bonuses.map((bonus) => Number(bonus ?? 0))).toEqual(new Array(6).fill(model.markOf(id)?.bonus ?? 0));

    const review = openReviews(document).find((one) => one.id === id && one.what === 'incomplete');
    for (const { reason } of model.rowsOf(id).filter((row) => model.isOutdated(row)))
      expect(review.remedy).toContain(`row “${reason}”`);
    for (const text of ofStudent) expect(text).not.toContain('--adjustments');

    for (const text of [...ofStudent, notes])
      expect(/breaks (?:it|the waived rule \S+) in (2A\S+(?: 2A\S+)?)/.exec(text)?.[1].match(/2A[^,]+/g) ?? []).toEqual(
        model.sparedOf(id),
      );

    const isCalledAbsent = (text) => /not handed in|nothing was submitted/.test(text);
    expect([...[...ofStudent, line].map(isCalledAbsent), map[i].isAbsent ?? false, live[i].isAbsent]).toEqual(
      new Array(5).fill(isAbsent),
    );
    // A test that has not run is not one whose runs have left it undecided.
    if (!results.includes('inconclusive')) {
      for (const text of [...ofStudent, line]) expect(text).not.toContain('no verdict');
      expect(map[i].cells).not.toContain('?');
    }
    const isStopped = !isAbsent && results.includes('unrun') && model.score(id) === null && !model.needsReview(id);
    expect([live[i].status === 'unfinished', page.includes('not all tests have run')]).toEqual([isStopped, isStopped]);
  }
}

const status = fc.constantFrom('passed', 'passed', 'failed', 'breaks', 'breaks', 'inconclusive', 'unrun');
const results = fc.tuple(status, status);
const work = fc.record({
  results,
  daysLate: fc.constantFrom(0, 0, 1, 2),
  isAbsent: fc.constantFrom(false, false, false, true),
});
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
    fc.record({ waive: fc.subarray([BROKEN_RULE, 'raft.persist-before-reply']) }),
    fc.record({ worth: fc.constantFrom([4, 4], [2, 8], [8, 8]) }),
    fc.record({ id: fc.constantFrom(...IDS), results, isNewCode: fc.boolean() }),
  ),
});

checkProperty(
  'every view and export follows the model after any adjustments, waivers and regrades, also with absent students and stopped grading',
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
        // In the sum of a term, an assignment that was not handed in counts as 0.
        const sums = IDS.map((id, i) => scores[i] ?? (model.workOf(id).isAbsent && !model.needsReview(id) ? 0 : null));
        for (const [view, shown] of Object.entries(viewsOf(graded, points)))
          expect(shown, view).toEqual(view.startsWith('Moodle') ? capped : view === 'term’s table' ? sums : scores);
        expectSameFacts(graded, model);
        expectSameStories(graded, model);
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
