import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { fillCanvasExport, fillCanvasTerm } from '../../../../src/class/gradebooks/canvas-csv.ts';
import { moodleCsv, moodleTermCsv } from '../../../../src/class/gradebooks/moodle-csv.ts';
import { fillMoodleWorksheet } from '../../../../src/class/gradebooks/moodle-worksheet.ts';
import { Table } from '../../../../src/class/tables/table.ts';
import { checkProperty } from '../../../property.ts';
import { classOf } from '../grades/small-class.ts';

const LABS = ['Lab 1 (1)', 'Lab 2 (2)'];
const COLUMNS = ['Notes', LABS[0], 'Midterm (3)', LABS[1], 'Override Score'];
const SCORES = { passed: '3', failed: '0' };
const BY_EMAIL = { by: 'email', hasBom: false } as const;
const emailOf = (place) => `s${place}@x.edu`;

/** The harshest platform: each cell of the file replaces the current mark, even a blank. Moodle can be told to ignore a file's age. */
function afterImport(current, text) {
  const rows = parse(text, { columns: (header) => header.map((name) => (name === 'Grade' ? LABS[0] : name)) });
  return current.map((marks, place) => {
    const row = rows.find((each) => Object.values(each).includes(emailOf(place)));
    return COLUMNS.map((name, column) => row?.[name] ?? marks[column]);
  });
}

const marks = fc.tuple(...COLUMNS.map(() => fc.constantFrom('', '', '1', '2.50', 'EX')));
const fate = fc.constantFrom('passed', 'passed', 'failed', 'inconclusive', 'missing');
const student = fc.record({ downloaded: marks, current: marks, fates: fc.tuple(fate, fate) });

checkProperty(
  'an import into a gradebook that has changed since its download sets our marks, and no others',
  fc.property(fc.array(student, { minLength: 1, maxLength: 4 }), student, (graded, outsider) => {
    const all = [...graded, { ...outsider, fates: [] }];
    const books = LABS.map((title, lab) => ({
      title,
      ...classOf(
        graded.map(({ fates }, place) => ({
          id: `s${place}`,
          student: { email: emailOf(place) },
          ...(fates[lab] !== 'missing' && { fate: () => fates[lab] }),
        })),
      ),
    }));
    const tableOf = (head, rowOf) => new Table('', [head, ...all.map(rowOf)].join('\n'));
    const canvas = tableOf(
      `Student,ID,SIS Login ID,Section,${COLUMNS}\nPoints Possible,,,,,3,9,3,`,
      ({ downloaded }, i) => `,${i},${emailOf(i)},A,${downloaded}`,
    );
    const sheet = tableOf(
      'Identifier,Email address,Grade,Maximum Grade',
      ({ downloaded }, i) => `Participant ${i},${emailOf(i)},${downloaded[1]},3`,
    );
    const exports = [
      ['Canvas', [LABS[0]], fillCanvasExport(canvas, books[0], { assignment: '1' }).text],
      ['Canvas, for a term', LABS, fillCanvasTerm(canvas, books, {}).text],
      ['Moodle’s worksheet', [LABS[0]], fillMoodleWorksheet(sheet, books[0], {}).text],
      ['Moodle', [LABS[0]], moodleCsv(books[0], BY_EMAIL)],
      ['Moodle, for a term', LABS, moodleTermCsv(books, BY_EMAIL).text],
    ];
    for (const [name, labs, text] of exports) {
      const expected = all.map(({ downloaded, current, fates }) => {
        const isExcused = (lab) => name.startsWith('Canvas') && downloaded[COLUMNS.indexOf(lab)] === 'EX';
        const ours = labs.map((lab, i) => (isExcused(lab) ? undefined : SCORES[fates[i]]));
        return ours.includes(undefined)
          ? current
          : current.map((mark, column) => ours[labs.indexOf(COLUMNS[column])] ?? mark);
      });
      expect(
        afterImport(
          all.map(({ current }) => current),
          text,
        ),
        name,
      ).toEqual(expected);
    }
  }),
  60,
);
