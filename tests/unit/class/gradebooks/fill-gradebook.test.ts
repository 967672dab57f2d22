import { expect, it } from 'vitest';
import { type CanvasRequest, fillCanvasExport } from '../../../../src/class/gradebooks/canvas-csv.ts';
import { cappedScores, moodleCsv } from '../../../../src/class/gradebooks/moodle-csv.ts';
import { fillMoodleWorksheet } from '../../../../src/class/gradebooks/moodle-worksheet.ts';
import { Table } from '../../../../src/class/tables/table.ts';
import { classOf, type Student } from '../grades/small-class.ts';

/** A student with 3 of 3 points. */
const passing = (id: string, student: Record<string, string> = {}): Student => ({ id, student, fate: () => 'passed' });
const ANN = passing('leeann', { canvas_name: 'leeann', canvas_id: '1' });

function fill(
  rows: string,
  students: Student[],
  { points = '3.00', ...request }: Partial<CanvasRequest> & { points?: string } = {},
) {
  const head = `Student,ID,SIS Login ID,Section,Lab (9),Next (10)\n    Points Possible,,,,${points},5.00\n`;
  const filled = fillCanvasExport(new Table('export.csv', head + rows), classOf(students), {
    assignment: 'Lab',
    ...request,
  });
  return { ...filled, text: filled.text.split('\n').slice(2).join('\n') };
}

it('other points in Canvas are refused, until somebody says what to do', () => {
  const row = 'Ann Lee,1,alee,A,,';
  expect(() => fill(row, [ANN], { points: '100.00' })).toThrow('100 points in export.csv, but labs graded it out of 3');
  expect(fill(row, [ANN], { points: '"1,000.00"', scale: true }).text).toBe('Ann Lee,1,alee,A,1000');
  expect(fill(row, [ANN], { points: '100.00', scale: false }).text).toBe('Ann Lee,1,alee,A,3');
});

it('a name that two students have gets no score', () => {
  const rows = 'Wei Wang,1,w1,A,,\nWei Wang,2,w2,A,,';
  const { text, reviewItems } = fill(rows, [passing('a', { name: 'Wei Wang' })], { key: 'Student', by: 'name' });
  expect([text, reviewItems]).toEqual(['', ["a (Wei Wang): several students have the same 'Student'"]]);
});

it('a namesake does not get the score of a student who has left', () => {
  expect(fill('Wei Wang,1,w1,A,,', [passing('w2', { name: 'Wei Wang' })])).toMatchObject({
    changes: [],
    reviewItems: ['w2 (Wei Wang): only the name matches 1 (Wei Wang)'],
  });
});

it('Li Na’s score does not go to the login lina, also from a run without Canvas’ ids', () => {
  const rows = '"Li, Na",1,nli,A,,\n"Smith, Lina",2,lina,A,,';
  const li = passing('lina', { canvas_name: 'lina', canvas_id: '1' });
  expect(fill(rows, [li]).text).toBe('"Li, Na",1,nli,A,3\n');
  expect(fill(rows, [li], { by: 'id' }).text).toBe('');
  expect(fill(rows, [passing('lina')]).text).toBe('');
});

it('an empty first cell and missing last cells move nothing', () => {
  expect(fill(',1,alee,A,,\n', [ANN]).text).toBe(',1,alee,A,3\n');
  expect(fill(',1', [ANN]).text).toBe(',1,,,3');
});

it.each<[string, string, Partial<Student>]>([
  ['excused in Canvas', 'EX', {}],
  ['not assigned in Canvas', 'N/A', {}],
  ['excused', '', { student: { ...ANN.student, excused: 'yes' } }],
  ['incomplete', '2', { question: 'the archive is damaged' }],
])('a cell is left alone: %s', (reason, cell, facts) => {
  const row = `Ann Lee,1,alee,A,${cell},`;
  expect(fill(row, [{ ...ANN, ...facts }])).toMatchObject({ text: '', leftAlone: new Map([[reason, ['leeann']]]) });
});

it('an export with semicolons gets decimal commas', () => {
  const text = 'Student;ID;SIS Login ID;Section;Lab (9)\n    Mögliche Punkte;;;;7,50\nLee, Ann;1;alee;A;';
  expect(fillCanvasExport(new Table('', text), classOf([ANN]), { assignment: '9', scale: true }).text).toBe(
    `${text.replace('    Mögliche Punkte', 'Points Possible')}7,5`,
  );
});

it('Moodle’s participant number goes into the worksheet, and is never taken for an ID number', () => {
  const grades = classOf([passing('70', { moodle_participant: '70' })]);
  const text =
    'Identifier,ID number,Grade,Maximum Grade,Feedback comments\nParticipant 66,70,,3.00,\nParticipant 70,81,,3.00,';
  expect(fillMoodleWorksheet(new Table('', text), grades, {}).text).toBe(
    text
      .replace('Participant 66,70,,3.00,\n', '')
      .replace('81,,3.00,', '81,3,3.00,Results from labs:<br>2A: 3 of 3 points<br>End of the results from labs.'),
  );
  expect(() => moodleCsv(grades, { by: 'id', hasBom: false })).toThrow('no ID number is known for 70');
});

it('Moodle’s import gets no address twice', () => {
  const grades = classOf(['a', 'b'].map((id) => passing(id, { email: 'team@x.edu' })));
  expect(() => moodleCsv(grades, { by: 'email', hasBom: false })).toThrow('several students have the email team@x.edu');
});

it('a file of another platform, and points that are no number, are refused as such', () => {
  const table = new Table('', 'Identifier,Grade,Maximum Grade\nParticipant 66,,#DIV/0!');
  expect(() => fillCanvasExport(table, classOf([ANN]), { assignment: '9' })).toThrow('but got the worksheet of Moodle');
  expect(() => fillMoodleWorksheet(table, classOf([ANN]), {})).toThrow("points, but got '#DIV/0!'");
});

const withBonus = (reason: string) =>
  classOf([{ ...passing('ann', { email: 'a@x.edu' }), adjustments: [{ points: 1, reason, digest: 'code of ann' }] }]);
const worksheet = (cells: string) =>
  new Table('', `Identifier,Email address,Grade,Maximum Grade,Feedback comments\nParticipant 1,a@x.edu,,${cells}`);

it.each([
  ['3.00', undefined, '3', [{ score: 4, maximum: 3 }]],
  ['30.00', true, '30', [{ score: 40, maximum: 30 }]],
  ['30.00', false, '4', []],
])('4 of 3 points in a worksheet of %s points (scale: %s) become %s', (maximum, scale, after, capped) => {
  expect(fillMoodleWorksheet(worksheet(`${maximum},`), withBonus('x'), { scale })).toMatchObject({
    changes: [{ after }],
    capped,
  });
});

it('Moodle’s import gets at most the run’s points unless the staff ask for more, and no markup', () => {
  const [grades, request] = [withBonus('Promise<void>'), { by: 'email', hasBom: false } as const];
  expect(moodleCsv(grades, request)).toMatch(/"a@x.edu","3",.*Promise&lt;void>/s);
  expect(cappedScores(grades, request)).toEqual([{ student: expect.stringContaining('ann'), score: 4, maximum: 3 }]);
  expect(moodleCsv(grades, { ...request, scale: false })).toContain('"a@x.edu","4"');
});

it.each(['<br>', ''])(
  'a second export replaces only our feedback, if Moodle gives back its breaks as %j',
  (lineBreak) => {
    const commentAfter = (comment: string, reason: string) =>
      new Table('', fillMoodleWorksheet(worksheet(`3.00,"${comment}"`), withBonus(reason), {}).text).rows[0].cells[4];
    const first = commentAfter('<b>Nice</b>, Ann.', 'End of the results from labs. stale');
    expect(commentAfter(`${first.replaceAll('<br>', lineBreak)} See me.`, 'a<b')).toBe(
      `<b>Nice</b>, Ann.${lineBreak.repeat(2)}Results from labs:<br>2A: 3 of 3 points<br>+1 the staff added 1 point: a&lt;b<br>End of the results from labs. See me.`,
    );
  },
);
