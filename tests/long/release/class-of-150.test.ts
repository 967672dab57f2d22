import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { describe, expect, test } from 'vitest';
import { BUGGY, Desk, GOOD, HAS_SANDBOX } from '../../desk.ts';

const packed = new Desk({ 'good.zip': GOOD, 'buggy.zip': BUGGY }).folder;
const [good, buggy] = ['good.zip', 'buggy.zip'].map((name) => readFileSync(join(packed, name))) as [Buffer, Buffer];

/** The kinds of students, with their score of 100. Late work comes 24 and a half hours after the deadline, on the next day. */
const FATES = [
  { code: good, score: '100' },
  { code: buggy, score: '50' },
  { code: good, isLate: true, score: '75' },
  { code: buggy, isLate: true, score: '37.5' },
  { code: good, isLate: true, hasExtension: true, score: '100' },
  { code: good, isLate: true, isAgain: true, score: '75' },
  { code: buggy, isExcused: true, score: '' },
  { code: good.subarray(0, 500), score: '' },
  { score: '' },
];

/** 30 groups of four, and 30 students who work alone. Each name is there twice. */
const STUDENTS = Array.from({ length: 150 }, (_, i) => {
  const work = i < 120 ? Math.floor(i / 4) : i;
  const last = `Müller${String.fromCharCode(97 + (Math.floor(i / 2) % 26), 97 + Math.floor(i / 52))}`;
  const group = i < 120 ? `Team ${work}` : '';
  return {
    i,
    work,
    last,
    group,
    handsIn: group === '' || i % 4 === 1,
    ...(FATES[work % FATES.length] as (typeof FATES)[number]),
  };
});
type Student = (typeof STUDENTS)[number];

const table = (header: string, row: (student: Student) => string | false | undefined) =>
  [header, ...STUDENTS.map(row).filter(Boolean), ''].join('\r\n');

/** The first download, in which those who hand in again have a bug, and the second with their new work. */
function downloads(nameOf: (student: Student, isSecond: boolean) => string) {
  const authors = STUDENTS.filter(({ handsIn, code }) => handsIn && code !== undefined);
  return {
    'first.zip': Object.fromEntries(
      authors.map((each) => [nameOf(each, false), each.isAgain ? buggy : (each.code as Buffer)]),
    ),
    'second.zip': Object.fromEntries(
      authors.filter(({ isAgain }) => isAgain).map((each) => [nameOf(each, true), good]),
    ),
  };
}

const isLateIn = ({ isLate, isAgain }: Student, isSecond: boolean) => isLate && (isSecond || !isAgain);
const MARKED = STUDENTS.filter(({ score }) => score !== '').length;

describe.skipIf(!HAS_SANDBOX)('a class of 150 goes from download to import with four commands', () => {
  test('Canvas', async () => {
    const gradebook = table(
      '\ufeffStudent,ID,SIS User ID,SIS Login ID,Section,Lab 1 (900),Lab 2A (901)\r\n,,,,,,Manual Posting\r\n    Points Possible,,,,,15.00,100.00',
      (each) =>
        `"${each.last}, Jo",${1000 + each.i},${1001 + each.i},u${each.i},L1,14.00,${each.isExcused ? 'EX' : ''}`,
    );
    const desk = new Desk({
      ...downloads((each, isSecond) => {
        const word = (each.group.replace(' ', '') || `${each.last}jo`).toLowerCase();
        return `${word}${isLateIn(each, isSecond) ? '_LATE' : ''}_${1000 + each.i}_${(isSecond ? 9000 : 8000) + each.i}_lab${isSecond ? '-1' : ''}.zip`;
      }),
      'gradebook.csv': gradebook,
      'groups.csv': table(
        'name,canvas_user_id,login_id,group_name',
        ({ i, last, group }) => `Jo ${last},${1000 + i},u${i},${group}`,
      ),
      'times.csv': table(
        'Login;Submitted at',
        ({ i, isLate, handsIn }) => isLate && handsIn && `u${i};1.11.2026 23:30`,
      ),
      'extensions.csv': table(
        'id,days,reason',
        ({ i, group, hasExtension, handsIn }) => hasExtension && handsIn && `${group || `u${i}`},1,ill`,
      ),
    });
    const first = await desk.labs(
      'grade first.zip --out run --roster gradebook.csv --roster groups.csv --extensions extensions.csv',
    );
    expect(first.exitCode, first.stderr).toBe(4);
    expect(first.stdout).toContain('Canvas marks the submission as late, but its time is unknown');
    expect((await desk.labs('grade second.zip --out run --roster times.csv')).exitCode).toBe(4);
    const command = 'export canvas run --roster gradebook.csv --assignment 901 --scale';
    expect((await desk.labs(`${command} --dry-run`)).stdout).toContain('1004 (Müllerca, Jo): blank → 50\n');
    const stdout = table(
      '\ufeffStudent,ID,SIS User ID,SIS Login ID,Section,Lab 2A (901)\r\n    Points Possible,,,,,100.00',
      ({ i, last, score }) => score !== '' && `"${last}, Jo",${1000 + i},${1001 + i},u${i},L1,${score}`,
    );
    expect(await desk.labs(command)).toMatchObject({ exitCode: 0, stdout });
  });

  test('Moodle, without names', async () => {
    const worksheet = (isSecond: boolean) =>
      table(
        '\ufeffIdentifier,"Full name","ID number",Group,Grade,"Maximum Grade","Grade can be changed","Last modified (submission)","Feedback comments"',
        (each) => {
          const time = isLateIn(each, isSecond)
            ? 'Sunday, 1 November 2026, 11:30 PM'
            : 'Saturday, 31 October 2026, 11:30 PM';
          return `"Participant ${each.i}","Jo ${each.last}",${each.i + 1},${each.group},,100.00,Yes,"${each.code ? time : '-'}",`;
        },
      );
    const desk = new Desk({
      ...downloads(({ group, last, work }) => `${group || `Jo ${last}`}_${work}_assignsubmission_file/lab.zip`),
      'first.csv': worksheet(false),
      'second.csv': worksheet(true),
      'extensions.csv': table(
        'ID number,deadline,excused',
        ({ i, hasExtension, isExcused }) => (hasExtension && `${i + 1},2026-11-01,`) || (isExcused && `${i + 1},,yes`),
      ),
    });
    const first = await desk.labs(
      'grade first.zip --out run --roster first.csv --extensions extensions.csv --anonymous',
    );
    expect(first.exitCode, first.stderr).toBe(4);
    expect((await desk.labs('grade second.zip --out run --roster second.csv')).exitCode).toBe(4);
    expect(desk.read('run/journal.jsonl')).not.toContain('Müller');
    const command = 'export moodle run --roster second.csv --scale';
    expect((await desk.labs(`${command} --dry-run`)).stdout).toContain(`${MARKED} of ${MARKED} scores would change`);
    const rows = (text: string) => parse(text, { bom: true, from: 2 }).map((cells) => cells.slice(0, -1));
    expect(rows((await desk.labs(command)).stdout)).toEqual(
      rows(worksheet(true))
        .map((cells, i) => cells.with(4, STUDENTS[i]?.score ?? ''))
        .filter((cells) => cells[4] !== ''),
    );
  });
});
