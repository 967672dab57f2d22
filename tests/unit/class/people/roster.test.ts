import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readExtensions } from '../../../../src/class/people/extensions.ts';
import { readRoster } from '../../../../src/class/people/roster.ts';
import type { StatedTime } from '../../../../src/class/record/journal-record.ts';
import { spanOf } from '../../../../src/class/tables/read-time.ts';
import { folderWith } from '../../../cli/labs.ts';

const IN_UTC = { deadline: '2026-10-02T03:59:00Z' };
const IN_BOSTON = { ...IN_UTC, timeZone: 'America/New_York' };

function file(content: string | Buffer): string {
  const path = join(folderWith({}), 'table.csv');
  writeFileSync(path, content);
  return path;
}

/** The error about a file, without the file's place. */
function diagnostic(read: (path: string, policy: typeof IN_UTC) => unknown, text: string): string {
  const path = file(text);
  try {
    read(path, IN_UTC);
  } catch (error) {
    return (error as Error).message.replace(path, 'FILE');
  }
  return 'accepted';
}

describe('a roster', () => {
  it('keeps what it knows of a student, and where the submission is', () => {
    const path = file(
      '\uFEFFid,Name,email,path,submitted_at,section\nann,"Ann, Lee",ann@x.edu,work/ann,2026-10-01T10:00:00Z,2\nbo,,,,,\n',
    );
    const [ann, bo] = readRoster(path, null).entries;
    expect(ann).toEqual({
      id: 'ann',
      path: join(path, '..', 'work', 'ann'),
      time: Date.UTC(2026, 9, 1, 10),
      student: { name: 'Ann, Lee', email: 'ann@x.edu', section: '2' },
    });
    expect(bo).toEqual({ id: 'bo', path: null, student: {} });
  });

  it('is refused with line and column where it makes no sense', () => {
    const wrong = [
      'who\nAnn\n',
      'id,id\na,b\n',
      'id\n',
      'id,name\nann,Lee, Ann\n',
      'id,name\n1.23457E+08,Ann\n',
      'PK\u0003\u0004',
      '',
      'id,name\nann,Ann\n,Bo\n',
      'id,name\nann,Ann\nbo,Bo\nann,Ann\n',
      'id,submitted_at\nann,yesterday\n',
      'id,submitted_at\nann,2026-10-01 10:00\n',
      'id,name\nann,"Ann\n',
    ];
    expect(wrong.map((text) => diagnostic(readRoster, text))).toMatchInlineSnapshot(`
      [
        "FILE:1: no column identifies the student; the columns are who",
        "FILE:1: two columns are called 'id'",
        "FILE:1: the table has no rows below its header",
        "FILE:2: the row has 3 cells, and the header has 2",
        "FILE:2, column 1 (id): a spreadsheet has rounded this id to 1.23457E+08",
        "FILE holds a workbook or an archive, not text",
        "FILE is empty",
        "FILE:3, column 1 (id): the id is missing",
        "FILE:4, column 1 (id): 'ann' is already in line 2",
        "FILE:2, column 2 (submitted_at): expected a date and a time, such as 2026-10-01T23:59:00-04:00, but got 'yesterday'",
        "FILE:2, column 2 (submitted_at): '2026-10-01 10:00' has no time zone, and the config has no grade.latePolicy.timeZone",
        "FILE:2: a quote is opened and never closed",
      ]
    `);
  });
});

describe('the forms of a table', () => {
  const first = (content: string | Buffer) => readRoster(file(content), IN_BOSTON).entries[0];
  const PLAIN = 'id,name\n007,Jörg Müller\n';
  const withName = (hex: string) => Buffer.concat([Buffer.from('id,name\n007,'), Buffer.from(hex, 'hex')]);

  it.each<[string, string | Buffer]>([
    ['semicolons', PLAIN.replaceAll(',', ';')],
    ['tabs', PLAIN.replaceAll(',', '\t')],
    ['sep=', `sep=;\n${PLAIN.replaceAll(',', ';')}`],
    ['title rows', `Class "A, 2026\n\n${PLAIN}`],
    ['empty columns and rows', ',id,name,\n,,,\n,007,Jörg Müller,\n,,,\n'],
    ['mixed line ends', 'id,name\r\n007,Jörg Müller\r8,Bo\n'],
    ['a formula that keeps zeros', PLAIN.replace('007', '="007"')],
    ['the accents of macOS', PLAIN.normalize('NFD')],
    ['UTF-16 with the high byte first', Buffer.from(`\ufeff${PLAIN}`, 'utf16le').swap16()],
    ['UTF-16', Buffer.from(`\ufeff${PLAIN}`, 'utf16le')],
    ['German headers', 'Matrikelnummer;Name;Vorname\n007;Müller;Jörg\n'],
  ])('%s', (_, content) => {
    expect(first(content)).toMatchObject({ id: '007', student: { name: 'Jörg Müller' } });
  });

  it('a row of totals is nobody', () => {
    expect(readRoster(file(`${PLAIN}Total,1\n`), null).entries).toHaveLength(1);
  });

  it.each([
    ['Windows-1250', 'a3756b61737a20aff3b3e6'],
    ['Windows-1252', '4af67267204dfc6c6c6572'],
    ['Windows-1254', '4179fe652059fd6c64fd7a'],
    ['Mac Roman', '4a9a7267204d9f6c6c6572'],
    ['GBK', 'cdf5ceb0'],
  ])('%s is refused with the cause, and never garbled', (_, hex) => {
    expect(() => first(withName(hex))).toThrow(
      'is not in UTF-8, so the letters in line 2 cannot be read with certainty',
    );
  });

  const EIGHT_PM = Date.UTC(2026, 9, 2);
  it.each([
    [
      'export of Canvas',
      'Student,ID,SIS Login ID,Lab (9)\n,,,Manual Posting\n  Points Possible,,,4.00\nAnn Lee,11,alee,EX',
      { canvas_id: '11', login: 'alee' },
      null,
    ],
    [
      'worksheet of Moodle',
      'Identifier,Full name,ID number,Last modified (submission)\nParticipant 98,Ann Lee,007,"Thursday, 1 October 2026, 8:00 PM"',
      { moodle_participant: '98', student_number: '007' },
      EIGHT_PM,
    ],
    [
      'worksheet of Moodle',
      'ID,Vollständiger Name,Bestwertung,Zuletzt geändert (Abgabe)\nTeilnehmer/in98,Ann Lee,"4,00","Donnerstag, 1. Oktober 2026, 20:00"',
      { moodle_participant: '98' },
      EIGHT_PM,
    ],
    [
      'export of Gradescope',
      'First Name,Last Name,SID,Lab - Max Points,Lab - Submission Time\nAnn,Lee,007,4,2026-10-01 20:00:00 -0400',
      { student_number: '007' },
      EIGHT_PM,
    ],
    [
      'export of Blackboard',
      'Last Name\tFirst Name\tUsername\tLast Access\tLab [Total Pts: 4] |12\nLee\tAnn\talee\t2026-10-05 10:00:00\t',
      { login: 'alee' },
      null,
    ],
    ['export of Blackboard', 'LAST NAME,FIRST NAME,USERNAME,LAST ACCESS\nLee,Ann,alee,', { login: 'alee' }, null],
    ['table', 'id,name,Submitted at\n1,Ann Lee,10/1/2026 20:00', {}, EIGHT_PM],
  ])('%s, with a note on its columns', (kind, text, keys, time) => {
    const { entries, notes } = readRoster(file(text), IN_BOSTON);
    const spanIn = (stated: StatedTime | undefined) => (stated === undefined ? null : spanOf(stated, IN_BOSTON));
    expect(entries.map((entry) => [entry.student, spanIn(entry.time ?? entry.platformTime)])).toEqual([
      [{ name: 'Ann Lee', ...keys }, time && { fromMs: time, toMs: time, notes: expect.anything() }],
    ]);
    expect(notes[0]).toContain(`${kind} with '`);
  });
});

describe('extensions', () => {
  it('that name only people are not passed over in silence', () => {
    expect(readExtensions(file('id,name\nann,Ann\n'), null).notes.join()).toContain('no extensions are granted');
  });

  it('are a deadline, or days, and late days that are gone', () => {
    const path = file('id,deadline,days,late_days_used\nann,2026-10-05T00:00:00Z,,\nbo,,2,1\n');
    expect(readExtensions(path, null).entries.map(({ id, extension }) => [id, extension])).toEqual([
      ['ann', { deadlineMs: Date.UTC(2026, 9, 5) }],
      ['bo', { days: 2, lateDaysUsed: 1 }],
    ]);
  });

  it('are refused with line and column where they make no sense', () => {
    const wrong = ['id,dedline\nann,x\n', 'id,days\nann,-1\n', 'id,days,deadline\nann,1,2026-10-05T00:00:00Z\n'];
    expect(wrong.map((text) => diagnostic(readExtensions, text))).toMatchInlineSnapshot(`
      [
        "FILE:1: the column 'dedline' is unknown",
        "FILE:2, column 2 (days): expected a number of days, but got '-1'",
        "FILE:2, column 2 (days): this student also has a deadline: leave one of the two empty",
      ]
    `);
  });
});
