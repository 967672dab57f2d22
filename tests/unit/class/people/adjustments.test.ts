import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { feedbackOf } from '../../../../src/class/gradebooks/feedback.ts';
import { whyNoMark } from '../../../../src/class/gradebooks/gradebook.ts';
import { plainCsv } from '../../../../src/class/gradebooks/plain-csv.ts';
import { classCsv } from '../../../../src/class/grades/class-csv.ts';
import { compareClasses } from '../../../../src/class/grades/compare-classes.ts';
import { withJudgedResults } from '../../../../src/class/grades/judged-results.ts';
import { openReviews } from '../../../../src/class/grades/open-reviews.ts';
import { classPages } from '../../../../src/class/pages/class-pages.ts';
import { joinAdjustments, readAdjustments, withAdjustments } from '../../../../src/class/people/adjustments.ts';
import { requireOneStoredAssignment } from '../../../../src/class/people/people-in-table.ts';
import { folderWith, labs } from '../../../cli/labs.ts';
import { writeFiles } from '../../../hand-ins.ts';
import { classOf, SPEC } from '../grades/small-class.ts';

const HEADER = 'id,test,points,reason\n';
const second =
  (status) =>
  ({ testId }) =>
    testId === '2A/re-election' ? status : 'passed';
const CLASS = [
  {
    id: 'ann',
    digest: 'code of ann',
    student: { name: 'Ann Lée', email: 'ann@x.edu', group: 'red' },
    fate: second('failed'),
  },
  { id: 'bob', digest: 'code of bob', student: { group: 'red' }, fate: second('inconclusive') },
  { id: 'cleo', digest: '', student: {}, isMissing: false, problem: null, question: 'the archive is damaged' },
  { id: 'dan', digest: '', student: {} },
];

/** One command with the tables a.csv, b.csv, and so on. */
function withTables(contents, students = CLASS, spec = SPEC) {
  const folder = folderWith({});
  const tables = contents.map((content, i) => {
    const name = `${'abc'[i]}.csv`;
    return readAdjustments(join(writeFiles(folder, { [name]: content }), name));
  });
  const { entries, warnings } = withAdjustments(students, tables, { spec });
  return { entries, warnings: warnings.map((text) => text.replaceAll(/\S+[\\/](?=\w\.csv)/g, '')) };
}
const withTable = (content, students?, spec?) => withTables([content], students, spec).entries;
const adjusted = (rows, students?, spec?) => withTable(HEADER + rows, students, spec);
const scoresOf = (students, spec?) => classOf(students, spec).submissions.map(({ score }) => score);

it.each([
  ['', [2, null, null, null]],
  ['ann,TestReElection2A,1,granted', [3, null, null, null]],
  ['bob,2A/re-election,0,upheld', [2, 2, null, null]],
  ['bob,raft/election,1.5,a part', [2, 1.5, null, null]],
  ['bob,,1,a bonus decides no test', [2, null, null, null]],
  ['ann,,-3,not below zero', [0, null, null, null]],
  ['ann,,+1,on top\nann,2A,3,the part\nann,2A/re-election,0,the test', [4, null, null, null]],
  ['cleo,all,1,read on paper\ndan,2A,3,shown in person', [2, null, 1, 3]],
  ['ann,2A/re-election,0.5,own\nred,2A/re-election,1,group', [2.5, 3, null, null]],
  ['red,,-2,no report\nann,,1,bonus', [1, null, null, null]],
  ['red,,-3,only the sum stops at zero\nann,,1.5,bonus', [0.5, null, null, null]],
])('the rows %j give %j', (rows, scores) => {
  expect(scoresOf(adjusted(rows))).toEqual(scores);
});

it.each([
  [
    'semicolons and a decimal comma',
    '\ufeffsep=;\r\nE-Mail;Test;Punkte;Grund;;\r\nANN@x.edu;;-0,5;Stil;;\r\n;;;;;\r\n',
  ],
  ['UTF-16 with tabs', Buffer.from('\ufeffName\tPoints\tReason\r\nLée, Ann\t−0.5\t"two\nlines"\r\n', 'utf16le')],
  ['a title, and an accountant’s minus', 'Week 4,,\nStudent,Points,Reason\nann,(0.50),style\nTotal,(0.50),\n'],
  ['a further column', "name,part,points,reason,by\nAnn Lée,-,'-0.5,style,TA\n"],
])('a table with %s is read', (_, content) => {
  expect(scoresOf(withTable(content))[0]).toBe(1.5);
});

it.each([
  [`${HEADER}anne,,1,x`, "a.csv:2, column 1 (id): the class has no student or group 'anne'"],
  [`${HEADER}ann,TestNothing,1,x`, "column 2 (test): 'TestNothing' is not the name of one graded test or part"],
  [`${HEADER}ann,2B,1,x`, "'2B' is not the name"],
  [`${HEADER}ann,2A,4,x`, 'expected 0 to 3 points for 2A, but got 4'],
  [`${HEADER}ann,2A,-1,x`, 'expected 0 to 3 points for 2A, but got -1'],
  [`${HEADER}ann,,46023,a date`, 'expected -3 to 3 points'],
  [`${HEADER}ann,,-,x`, "but got '-'"],
  [`${HEADER}ann,,1,`, 'the reason is missing'],
  [`${HEADER}ann,,1,x\nann@x.edu,,2,y`, "line 2 already adjusts the score for 'ann'"],
  ['id,test,score,reason\nann,2A,1,x', 'no column is called points'],
  ['id,case,points,reason\nann,2A,1,x', "the column 'case' is unknown"],
  ['id,assignment,test,points,reason\nann,lab1,,1,x\nbob,lab2,,1,x', "this row is for 'lab2' and line 2 for 'lab1'"],
])('%j is refused', (content, message) => {
  expect(() => withTable(content)).toThrow(message);
});

it.each(['--adjustments', '--extensions'])(
  'a second table with %s for another assignment is refused',
  async (option) => {
    const cwd = folderWith({
      '1.csv':
        option === '--extensions'
          ? 'id,assignment,days\nred,lab1,2'
          : 'id,assignment,test,points,reason\nred,lab1,,-2,x',
      '2.csv': 'id,assignment,test,points,reason\nred,lab2,all,9,x',
    });
    const { stderr, exitCode } = await labs(['grade', 'class', option, '1.csv', '--adjustments', '2.csv'], { cwd });
    expect([exitCode, stderr]).toEqual([2, expect.stringContaining("this row is for 'lab2' and 1.csv:2 for 'lab1'")]);
  },
);

it.each([
  ['', ['red,,-1,x', 'ann,,1,y'], []],
  ['ann,,-1,x', ['ann,,-2,y'], []],
  [
    '',
    ['red,,-1,x', 'red,,-2,y'],
    ['for ann, bob, b.csv:2 (“y”) replaces a.csv:2 (“x”); if both should count, join them in one row'],
  ],
  [
    'ann,2A,1,x',
    ['', 'ann,2A/re-election,1,y'],
    ['for ann, b.csv:2 (“y”) has no effect, because a.csv:2 (“x”) sets the points of 2A'],
  ],
  [
    'ann,2A,1,x',
    ['', 'ann,all,1,y'],
    ['for ann, a.csv:2 (“x”) has no effect, because b.csv:2 (“y”) sets the points of all'],
  ],
  [
    '',
    ['ann,2A,1,x', 'red,2A,2,y'],
    ['for ann, b.csv:2 (“y”) has no effect, because a.csv:2 (“x”) sets the points of 2A'],
  ],
  [
    'red,,-1,x',
    ['', 'ann,,,'],
    ['for ann, b.csv:2 has no effect: only a row for the group can withdraw a.csv:2 (“x”)'],
  ],
  ['', ['ann,2A,,'], ['for ann, a.csv:2 has no effect, because there is no such adjustment to withdraw']],
])('after %j, the tables %j give the warnings %j', (stored, tables, warnings) => {
  const contents = tables.map((rows) => HEADER + rows);
  expect(withTables(contents, adjusted(stored)).warnings).toEqual(warnings);
});

describe('an adjustment', () => {
  const ROW = 'ann,2A/re-election,1,granted';
  const granted = adjusted(ROW);

  it('stays beside later ones, until empty points withdraw it', () => {
    expect(scoresOf(adjusted('ann,,-0.5,style', granted))[0]).toBe(2.5);
    expect(adjusted('ann,2A/re-election,,', granted)).toEqual(CLASS);
  });

  it('of other code needs review, which the same row does not end', () => {
    const [old] = adjusted(ROW, [{ ...CLASS[0], digest: 'older code' }]);
    const changed = [{ ...old, digest: 'code of ann' }];
    expect(openReviews(classOf(adjusted(ROW, changed)))).toMatchObject([
      { why: expect.stringContaining('the code has changed') },
    ]);
    expect(classOf(changed).submissions).toMatchObject([{ earned: 2, score: null }]);
    expect(scoresOf(adjusted(`${ROW} again`, changed))).toEqual([3]);
  });

  it.each([
    ['ann,2A,1,partial credit', null, 1],
    ['ann,all,1,partial credit', null, 1],
    ['ann,2A/re-election,0,upheld', null, 2],
    ['ann,2A/initial-election,1,another test', 2, 2],
    ['ann,,-1,no report', null, 2],
    ['ann,,1,makes up for the test', null, 4],
  ])('%s gives %s once the failing test passes, and %s with a new reason', (row, score, confirmed) => {
    const before = adjusted(row, [CLASS[0]]);
    const regraded = withJudgedResults(before, classOf(before)).map((each) => ({ ...each, fate: () => 'passed' }));
    expect(scoresOf(adjusted(row, regraded))).toEqual([score]);
    expect(scoresOf(adjusted(`${row} again`, regraded))).toEqual([confirmed]);
  });

  it('that came before the results holds for the first ones', () => {
    const interrupted = adjusted(ROW, [{ ...CLASS[0], fate: () => undefined }]);
    const [resumed] = withJudgedResults(interrupted, classOf(interrupted));
    expect(scoresOf([{ ...resumed, fate: CLASS[0].fate }])).toEqual([3]);
  });

  it('of format 6 may be the group’s, so the group’s row does not add to it', () => {
    const old = [{ ...CLASS[0], adjustments: [{ points: -1, reason: 'late', digest: 'code of ann' }] }];
    expect(scoresOf(adjusted('red,,-1,late', old))).toEqual([1]);
    expect(scoresOf(adjusted('red,,-1,late\nann,,0.5,bonus', old))).toEqual([1.5]);
    expect(withTables([`${HEADER}ann,,0.5,bonus`], old).warnings).toEqual([
      expect.stringContaining('a.csv:2 (“bonus”) replaces an earlier row (“late”)'),
    ]);
  });

  it('of a group can be withdrawn for a student who has left it', () => {
    const [ann] = adjusted('red,,-1,late');
    expect(scoresOf(adjusted('ann,,,', [{ ...ann, student: {} }]))).toEqual([2]);
  });

  it('is named in a comparison, and says if it does not count', () => {
    const { lowered } = compareClasses(classOf(granted), classOf(adjusted('ann,2A,1,copied', granted)));
    expect(lowered[0].adjustments).toEqual({
      removed: ['the staff set 2A/re-election to 1 of 1: granted'],
      added: [
        'the staff set 2A/re-election to 1 of 1, but their points for 2A count instead: granted',
        'the staff set 2A to 1 of 3: copied',
      ],
      kept: [],
    });
  });

  it('follows the points of its test, and needs review without that test', () => {
    const [part] = SPEC.parts;
    const withTests = (...tests) => ({ ...SPEC, parts: [{ ...part, tests }] });
    expect(scoresOf(granted, withTests(part.tests[0], { ...part.tests[1], points: 5 }))[0]).toBe(7);
    const fewer = withTests(part.tests[0]);
    expect(scoresOf(granted, fewer)[0]).toBeNull();
    expect(scoresOf(adjusted('ann,2A/re-election,,', granted, fewer), fewer)[0]).toBe(2);
  });

  it('is joined with those of another folder, unless they contradict it', () => {
    const joined = (rows) => joinAdjustments(granted[0].adjustments, adjusted(rows)[0].adjustments);
    expect(joined(`${ROW}\nann,,1,bonus`)).toHaveLength(2);
    expect(joined(`red,2A/re-election,0,upheld\n${ROW}`)).toHaveLength(2);
    expect(joined('ann,2A/re-election,0,upheld')).toBeUndefined();
  });
});

it('each review says why and how to settle it, and ends when that is done', () => {
  const students = [{ ...CLASS[0], stubs: ['raft'] }, ...CLASS.slice(1)];
  expect(openReviews(classOf(students))).toMatchObject([
    {
      id: 'bob',
      why: 'no verdict in 2A/re-election; 2A/re-election: two leaders',
      remedy: expect.stringContaining('1 grants it'),
    },
    { id: 'cleo', why: 'the archive is damaged', remedy: expect.stringContaining('“all”') },
    { id: 'ann', what: 'untouched', remedy: '' },
  ]);
  const settled = classOf(adjusted('ann,,0,seen\nbob,2A/re-election,1,fine\ncleo,all,0,empty', students));
  expect(openReviews(settled)).toEqual([]);
  expect(settled.submissions.map(whyNoMark)).toEqual([undefined, undefined, undefined, 'no submission']);
});

it('a reason stays text in pages and exports, and reaches no other student', () => {
  const document = classOf(adjusted('ann,,-1,=1+1 <img src=x>'));
  const line = 'the staff deducted 1 point: =1+1 <img src=x>';
  expect(parse(classCsv(document), { columns: true })[0]).toMatchObject({
    adjusted_by: '-1',
    adjustments: line,
    raw_score: '1',
  });
  expect(parse(plainCsv(document, { hasBom: false }), { columns: true })[0]).toMatchObject({ note: line, score: '1' });
  expect(feedbackOf(document.submissions[0])).toContain(line);
  const having = (text) => [...classPages(document)].flatMap(([name, page]) => (page.includes(text) ? name : []));
  expect(having('<img src=x')).toEqual([]);
  expect(having('img src=x')).toEqual(['index.html', 'submissions/ann.html']);
});

it('grades.csv leads from the tallies to the score', () => {
  const students = adjusted('ann,,0.5,bonus', [{ ...CLASS[0], courseStatus: 'passed' }]);
  expect(parse(classCsv(classOf(students)), { columns: true })).toMatchObject([
    {
      course_passed: '2',
      course_failed_stricter: '1',
      course_earned: '2',
      extra_earned: '0',
      adjusted_by: '0.5',
      raw_score: '2.5',
    },
  ]);
});

it('the tables of two commands cannot be for two assignments, until the first is withdrawn', () => {
  const table = (row) => `id,assignment,test,points,reason\n${row}`;
  const first = withTable(table('ann,Lab 1,,-1,late'));
  const check = (row, before) => () => requireOneStoredAssignment(withTable(table(row), before));
  expect(check('bob,lab2,,1,neat', first)).toThrow("rows for 'Lab 1' (ann) and for 'lab2' (bob)");
  expect(check('bob,lab1,,1,neat', first)).not.toThrow();
  expect(check('bob,lab2,,1,neat', withTable(table('ann,Lab 1,,,'), first))).not.toThrow();
});
