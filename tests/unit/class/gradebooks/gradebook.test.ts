import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fillCanvasExport } from '../../../../src/class/gradebooks/canvas-csv.ts';
import { csvText } from '../../../../src/class/gradebooks/csv-text.ts';
import { moodleCsv } from '../../../../src/class/gradebooks/moodle-csv.ts';
import { plainCsv } from '../../../../src/class/gradebooks/plain-csv.ts';
import { Table } from '../../../../src/class/tables/table.ts';
import { checkProperty } from '../../../property.ts';
import { CLASS } from './class-of-three.ts';

const PLAIN = { hasBom: false };

describe('cells', () => {
  checkProperty(
    'of text are never formulas, and come back as they were otherwise',
    fc.property(
      fc.oneof(fc.string(), fc.constantFrom('=1+1', '+1', '-1', '@x', '\tx', '"', ',', '\n', 'ä')),
      (text) => {
        const [[cell]] = parse(csvText([], [[text]], PLAIN), { from_line: 2, skip_empty_lines: false }) as [[string]];
        expect(cell).not.toMatch(/^[=+\-@\t\r]/);
        expect(cell.replace(/^'/, '')).toBe(text.replaceAll(/[^\t\n\x20-\x7eä]/g, '').replace(/^'/, ''));
      },
    ),
  );

  it('that are blank are no zeros', () => {
    expect(csvText(['a', 'b', 'c'], [[null, 0, '']], PLAIN)).toBe('"a","b","c"\n,"0",\n');
  });
});

it('grades.csv has the names of nbgrader, and blanks where nothing is decided', () => {
  expect(plainCsv(CLASS, PLAIN)).toMatchInlineSnapshot(`
    ""assignment","student_id","name","email","status","raw_score","late_submission_penalty","score","max_score","late_days_used","note","2A"
    "2A","ada","Student ada","ada@x.edu","graded","7.5","0.75","6.75","10","1","one day late: times 0.9","7.5"
    "2A","bob","'=HYPERLINK(""http://x"") ⟨U+001B⟩[31mred⟨U+001B⟩[0m ⟨U+001B⟩]8;;https://evil.example⟨U+0007⟩link⟨U+001B⟩]8;;⟨U+0007⟩ nul⟨U+0000⟩ ]]> <script>alert(1)</script> ""quoted"" & 'more' 100% ⟨U+D800⟩ alone r⟨U+202E⟩tl","bob@x.edu","graded","0","0","0","10",,"'-1+1 is not a module","0"
    "2A","eve","Student eve","eve@x.edu","incomplete",,,,"10",,,
    "
  `);
});

it('grades.csv begins with a byte order mark if asked to', () => {
  expect(plainCsv(CLASS, { hasBom: true }).codePointAt(0)).toBe(0xfeff);
});

describe('moodle', () => {
  it('gets grade and feedback together, and nothing about students without a score', () => {
    expect(moodleCsv(CLASS, { by: 'email', ...PLAIN })).toMatchInlineSnapshot(`
      ""Email address","Grade","Feedback comments"
      "ada@x.edu","6.75","2A: 7.5 of 10 points
      −2.5 no agreement
        test      2A/a
        rule      servers agree
        replay    labs replay 2A/a@2
        seeds     3 of 4 pass
      −0.75 one day late: times 0.9"
      "bob@x.edu","0","'-1+1 is not a module
      2A: 0 of 10 points
      −2.5 no agreement
        test      2A/a
        rule      servers agree
        replay    labs replay 2A/a@2
        seeds     3 of 4 pass"
      "
    `);
  });

  it('goes by ID number if asked to', () => {
    expect(moodleCsv(CLASS, { by: 'id', ...PLAIN })).toMatch(/^"ID number","Grade","Feedback comments"\n"ada"/);
  });

  it('refuses students that Moodle could not find', () => {
    const [ada] = CLASS.submissions;
    const nameless = { ...CLASS, submissions: [{ ...(ada as NonNullable<typeof ada>), student: {} }] };
    expect(() => moodleCsv(nameless, { by: 'email', ...PLAIN })).toThrow('no email is known for ada');
  });
});

describe('canvas', () => {
  const EXPORT = [
    '\ufeffStudent,ID,SIS User ID,SIS Login ID,Section,"Lab 2A, Raft (901)",Lab 2B (902),Current Score',
    '    Points Possible,,,,,10.00,12.00,(read only)',
    '"Lovelace, Ada",11,u11,ada,"6.824, ""L01""",3.00,1,"25"',
    '"Bob, B.",12,u12,bob,L01,,2,',
    'Carol,13,u13,carol,L02,9,3,1',
    '"Student, Test",99,,,L02,,,',
    '',
  ].join('\r\n');
  const REQUEST = { assignment: 'Lab 2A, Raft', key: 'SIS Login ID', by: 'id' };

  it('has only the students who get a score, with their ids and that score', () => {
    const filled = fillCanvasExport(new Table('export.csv', EXPORT), CLASS, REQUEST);
    expect(filled.text.split('\r\n')).toEqual([
      '\ufeffStudent,ID,SIS User ID,SIS Login ID,Section,"Lab 2A, Raft (901)"',
      '    Points Possible,,,,,10.00',
      '"Lovelace, Ada",11,u11,ada,"6.824, ""L01""",6.75',
      '"Bob, B.",12,u12,bob,L01,0',
      '',
    ]);
    expect(filled.changes).toMatchObject([
      { student: 'ada (Lovelace, Ada)', before: '3.00', after: '6.75' },
      { student: 'bob (Bob, B.)', before: '', after: '0' },
    ]);
    expect(Object.fromEntries(filled.leftAlone)).toEqual({
      incomplete: ['eve (Student eve)'],
      'in the export, but not in the run': ['13 (Carol)'],
    });
  });

  it('finds the assignment by its number or its whole header, and students by another column', () => {
    for (const assignment of ['901', 'Lab 2A, Raft (901)']) {
      expect(fillCanvasExport(new Table('export.csv', EXPORT), CLASS, { ...REQUEST, assignment }).changes).toHaveLength(
        2,
      );
    }
    const emails = EXPORT.replace('ada,', 'ada@x.edu,');
    expect(fillCanvasExport(new Table('export.csv', emails), CLASS, { ...REQUEST, by: 'email' })).toMatchObject({
      changes: [{ student: 'ada (Lovelace, Ada)' }],
    });
  });

  it('refuses an assignment that is not there: Canvas would make a new one', () => {
    const refused = (assignment: string) => () =>
      fillCanvasExport(new Table('export.csv', EXPORT), CLASS, { ...REQUEST, assignment });
    expect(refused('Lab 2C')).toThrow(
      expect.objectContaining({ hint: expect.stringContaining('known: Lab 2A, Raft (901), Lab 2B (902)') }),
    );
    // Canvas computes this column, so it cannot be imported.
    expect(refused('Current Score')).toThrow("Canvas' export has no assignment 'Current Score'");
  });

  it('refuses a column that tells nobody apart', () => {
    expect(() => fillCanvasExport(new Table('export.csv', EXPORT), CLASS, { ...REQUEST, key: 'Login' })).toThrow(
      expect.objectContaining({ hint: expect.stringContaining('known: Student, ID, SIS User ID, SIS Login ID') }),
    );
    expect(() => fillCanvasExport(new Table('export.csv', EXPORT), CLASS, { ...REQUEST, key: 'ID' })).toThrow(
      expect.objectContaining({
        hint: expect.stringContaining('the column has 11, 12, 13; the id of graded students is ada, bob, eve'),
      }),
    );
  });

  const cell = fc.string({ unit: fc.constantFrom('a', ',', '"', '\n', '\r', ' ', 'ä', '=') });
  checkProperty(
    'keeps the bytes of the identifying columns of any export',
    fc.property(fc.array(cell, { minLength: 6, maxLength: 6 }), fc.boolean(), (cells, isWindows) => {
      const quote = (text: string) => (/[,"\n\r ]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);
      const end = isWindows ? '\r\n' : '\n';
      const row = (...marks: string[]) =>
        [`n${cells[0]}`, '11', 'ada', `${cells[1]}${cells[2]}`, ...marks].map((text) => quote(text ?? '')).join(',');
      const head = 'Student,ID,SIS Login ID,Section,L (1)';
      const filled = fillCanvasExport(
        new Table('export.csv', `${head},${quote(`z${cells[5]}`)},w${end}${row('5', cells[3], cells[4])}${end}`),
        CLASS,
        {
          ...REQUEST,
          assignment: 'L',
        },
      );
      expect(filled.text).toBe(`${head}${end}${row('6.75')}${end}`);
    }),
  );
});
