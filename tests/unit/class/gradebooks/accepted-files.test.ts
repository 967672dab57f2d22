import { expect, it } from 'vitest';
import { fillCanvasExport } from '../../../../src/class/gradebooks/canvas-csv.ts';
import { fillMoodleWorksheet, worksheetWarnings } from '../../../../src/class/gradebooks/moodle-worksheet.ts';
import { Table } from '../../../../src/class/tables/table.ts';
import { classOf } from '../grades/small-class.ts';

const GRADES = classOf([{ id: 'ann', student: { login: 'alee', canvas_id: '1' }, fate: () => 'passed' }]);
const forCanvas = (text: string) => fillCanvasExport(new Table('export.csv', text), GRADES, { assignment: '9' }).text;

const HEADER = 'Student,ID,SIS Login ID,Section,Lab (9)';
const PLAIN = `${HEADER}\nAnn,1,alee,A,`;

it.each([
  ['a line sep=;', `sep=;\n${PLAIN.replaceAll(',', ';')}`, `${PLAIN.replaceAll(',', ';')}3`],
  ['a title and an empty row', `\ufeffFall term\n,,,,\n${PLAIN}`, `\ufeff${PLAIN}3`],
  ['tabs', PLAIN.replaceAll(',', '\t').replace('Ann', 'Lee, Ann'), `${HEADER}\n"Lee, Ann",1,alee,A,3`],
  ['bars', PLAIN.replaceAll(',', '|'), `${PLAIN}3`],
  ['mixed line ends', `${HEADER}\r\nAnn,1,alee,A,\n`, `${HEADER}\r\nAnn,1,alee,A,3\r\n`],
  ['a spreadsheet’s quotes', `${HEADER}\nAnn "A" Lee,="1", "alee",'07,`, `${HEADER}\n"Ann ""A"" Lee",1,alee,07,3`],
  ['a quote after the byte order mark', `\ufeff${PLAIN.replace('Student', '"Student"')}`, `\ufeff${PLAIN}3`],
  [
    'headers in small letters',
    PLAIN.replace('Student,ID,SIS Login ID,Section', (each) => each.toLowerCase()),
    `${PLAIN}3`,
  ],
  ['columns in another order', 'Lab (9),Section,SIS Login ID,ID,Student\n,A,alee,1,Ann', `${PLAIN}3`],
  ['a column of the staff', 'Student,Email,ID,SIS Login ID,Section,Lab (9)\nAnn,a@x.edu,1,alee,A,', `${PLAIN}3`],
  ['neither ID nor Section', 'Student,SIS Login ID,Lab (9)\nAnn,alee,', `${HEADER}\nAnn,,alee,,3`],
  [
    'only one of the ids from the SIS',
    'Student,ID,SIS User ID,Section,Lab (9)\nAnn,1,u1,A,',
    'Student,ID,SIS User ID,SIS Login ID,Section,Lab (9)\nAnn,1,u1,,A,3',
  ],
  ['a title like that of a total', PLAIN.replace('Lab', 'Final Score'), `${PLAIN.replace('Lab', 'Assignment')}3`],
])('Canvas gets a file that it accepts from a table with %s', (_, table, expected) => {
  expect(forCanvas(table)).toBe(expected);
});

it.each([
  'Student,ID,Section,Lab (9)\nAnn,1,A,',
  'LastName,FirstName,ID,SIS Login ID,Section,Lab (9)\nLee,Ann,1,alee,A,',
  'Student,ID,SIS User ID,SIS Login ID,Integration ID,Root Account,Section,Lab (9)\nAnn,1,u1,alee,i1,x.edu,A,',
])('each form of Canvas’ own export stays as it is: %j', (table) => {
  expect(forCanvas(table)).toBe(`${table}3`);
});

it.each(['Student,Login,Lab (9)\nAnn,alee,', 'Name,ID,Lab (9)\nAnn,ann,'])(
  'a table without an id that Canvas knows is refused: %j',
  (table) => {
    expect(() => forCanvas(table)).toThrow('export.csv:1: Canvas needs the columns Student, ID and Section');
  },
);

const WORKSHEET = 'Identifier,Username,Grade,Maximum Grade,Last modified (grade)';

it.each([
  ['a title', `Fall term\n${WORKSHEET}\nParticipant 7,alee,,3,`],
  ['a short row', `${WORKSHEET}\nParticipant 7,alee,,3`],
  ['a long row', `${WORKSHEET}\nParticipant 7,alee,,3,,,`],
  ['tabs', `${WORKSHEET}\nParticipant 7,alee,,3,`.replaceAll(',', '\t')],
])('Moodle gets a worksheet that it accepts from a table with %s', (_, text) => {
  const table = new Table('', text);
  expect(fillMoodleWorksheet(table, GRADES, {}).text).toBe(`${WORKSHEET}\nParticipant 7,alee,3,3,`);
  expect(worksheetWarnings(table)).toEqual([]);
});

it.each([
  ['Identifier,Username,Grade,Maximum Grade', "has no column 'Last modified (grade)'"],
  [WORKSHEET.replace('Identifier', 'id'), "has no column 'Identifier'"],
  [WORKSHEET.replaceAll(',', ';'), 'choose that separator'],
])('a warning says why Moodle would refuse %s', (header, words) => {
  expect(worksheetWarnings(new Table('', header))).toEqual([expect.stringContaining(words)]);
});
