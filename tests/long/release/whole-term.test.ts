import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { describe, expect, test } from 'vitest';
import { folderWith } from '../../cli/labs.ts';
import { commit, filesIn } from '../../clones.ts';
import { BUGGY, CONFIG, Desk, GOOD, HAS_SANDBOX } from '../../desk.ts';
import type { Files } from '../../hand-ins.ts';

const packed = new Desk({ 'good.zip': GOOD, 'buggy.zip': BUGGY }).folder;
const [good, buggy] = ['good.zip', 'buggy.zip'].map((name) => readFileSync(join(packed, name))) as [Buffer, Buffer];

const LABS = ['canvas', 'moodle', 'gradescope', 'autolab', 'clones'] as const;
const dayOf = (lab: number, daysLate = 0) =>
  new Date(Date.UTC(2026, 8, 1 + 14 * lab + daysLate)).toISOString().slice(0, 10);

/** The days by which each kind of student is late in the five labs, and their scores with three late days. */
const FATES = [
  { late: [0, 0, 0, 0, 0], scores: [4, 4, 4, 4, 4] },
  { late: [2, 2, 0, 0, 1], scores: [4, 3, 4, 4, 3] },
  { late: [0, 0, 1, 3, 2], scores: [2, 2, 2, 1.5, 1], isBuggy: true },
  { late: [4, 0, undefined, 1, 0], scores: [3, 4, undefined, 3, 4] },
];

/** Teams of five, whose members hand in together where the platform knows teams. */
const STUDENTS = Array.from({ length: 60 }, (_, i) => {
  const team = Math.floor(i / 5);
  const last = `Müller${String.fromCharCode(97 + (i % 26), 97 + Math.floor(i / 26))}`;
  const fate = FATES[team % FATES.length] as (typeof FATES)[number];
  return { i, team, last, email: `u${i}@example.edu`, zip: fate.isBuggy ? buggy : good, ...fate };
});
type Student = (typeof STUDENTS)[number];

const LEADERS = STUDENTS.filter(({ i }) => i % 5 === 0);
const timeOf = ({ late }: Student, lab: number) => `${dayOf(lab, late[lab])} 20:00`;
const table = (header: string, row: (student: Student) => string) => [header, ...STUDENTS.map(row), ''].join('\n');
const each = (students: Student[], file: (student: Student) => [string, Files[string]]) =>
  Object.fromEntries(students.map(file));
const gradebook = (cells: (student: Student) => string) =>
  table(
    `Student,ID,SIS Login ID,Section,${LABS.map((_, lab) => `Lab ${lab + 1} (90${lab})`).join()}\nPoints Possible,,,,4,4,4,4,4`,
    (student) => `"${student.last}, Jo",${1000 + student.i},u${student.i},A,${cells(student)}`,
  );
const inGradescope = LEADERS.filter(({ late }) => late[2] !== undefined);
/** Autolab knows no teams. The members of the first one hand in one by one, and all others get their leader's path. */
const inAutolab = STUDENTS.filter(({ i, team }) => team === 0 || i % 5 === 0);

const TERM = {
  ...CONFIG,
  title: '<b>Systems</b>',
  grade: { latePolicy: { timeZone: 'America/New_York', lateDays: 3, penaltyPerDay: 0.25 } },
  assignments: Object.fromEntries(
    LABS.map((id, lab) => [id, { title: `Lab ${lab + 1}`, parts: ['2A'], deadline: `${dayOf(lab)}T23:59:00-04:00` }]),
  ),
};

const clones = folderWith({});
for (const leader of LEADERS)
  commit(join(clones, `clones/lab5-team-${leader.team}`), { 'lab.zip': leader.zip }, `${timeOf(leader, 4)}:00 -0400`);

const FILES: Files = {
  'grading.config.json': JSON.stringify(TERM),
  'gradebook.csv': gradebook(() => ',,,,'),
  'class.csv': table(
    'email,canvas_id,name,team',
    ({ email, i, last, team }) => `${email},${1000 + i},Jo ${last},Team ${team}`,
  ),
  'times.csv': table('email,assignment,submitted_at', (student) =>
    [0, 3].map((lab) => `${student.email},Lab ${lab + 1},${timeOf(student, lab)}`).join('\n'),
  ),
  'canvas.zip': each(LEADERS, ({ team, late, i, zip }) => [
    `team${team}${late[0] ? '_LATE' : ''}_${1000 + i}_${8000 + i}_lab.zip`,
    zip,
  ]),
  'moodle.zip': each(LEADERS, ({ team, zip }) => [`Team ${team}_${500 + team}_assignsubmission_file/lab.zip`, zip]),
  'worksheet.csv': table(
    'Identifier,Full name,Email address,Last modified (submission)',
    (student) => `Participant ${student.i},Jo ${student.last},${student.email},${timeOf(student, 1)}`,
  ),
  'gradescope.zip': {
    ...each(inGradescope, ({ team, zip }) => [`export/submission_${team}/lab.zip`, zip]),
    'export/submission_metadata.yml': inGradescope
      .map((leader) => {
        const members = STUDENTS.filter(({ team }) => team === leader.team).map(
          ({ email }) => `  - :email: ${email}\n`,
        );
        return `submission_${leader.team}:\n  :submitters:\n${members.join('')}  :created_at: ${timeOf(leader, 2)}:00 -0400\n`;
      })
      .join('...\n'),
  },
  'paths.csv': table(
    'email,path',
    ({ email, team }) => `${email},${team ? `u${5 * team}@example.edu_2_handin.zip` : ''}`,
  ),
  'autolab.zip': {
    ...each(inAutolab, ({ email }) => [`${email}_1_handin.zip`, buggy]),
    ...each(inAutolab, ({ email, zip }) => [`${email}_2_handin.zip`, zip]),
  },
  ...filesIn(clones),
  'classroom.csv': table(
    'github_username,roster_identifier,student_repository_name,submission_timestamp',
    (student) => `gh-${student.i},${student.email},lab5-team-${student.team},${timeOf(student, 4)}:00 -0400`,
  ),
};

describe.skipIf(!HAS_SANDBOX)('a class of 60 goes through five labs with one config', () => {
  const desk = new Desk(FILES);
  const scoresOf = (email: string) => {
    const row = parse<Record<string, string>>(desk.read('fall/grades.csv'), { columns: true }).find(
      (each) => each.email === email,
    );
    return [...LABS.map((id) => row?.[`score_${id}`]), row?.score, row?.late_days_used].join(' ');
  };

  test('from the downloads to the gradebook', async () => {
    for (const start of [
      'canvas.zip --assignment canvas --roster times.csv',
      'moodle.zip --assignment moodle --roster worksheet.csv',
      'gradescope.zip --assignment gradescope',
      'autolab.zip --assignment autolab --roster times.csv --roster paths.csv',
      'clones --assignment clones --roster classroom.csv',
    ]) {
      const { exitCode, stdout, stderr } = await desk.labs(`grade --roster class.csv ${start} --out fall`);
      expect(exitCode, stdout + stderr).toBe(0);
    }
    const { stdout, stderr } = await desk.labs('export canvas fall --roster gradebook.csv');
    expect(stdout, stderr).toBe(gradebook(({ scores }) => scores.join()).replaceAll(/^".*,,.*\n/gm, ''));
    expect(stderr).toMatch(/left out, because a blank.*Müllerpa.*its own late policy/s);
    expect(scoresOf('u5@example.edu')).toBe('4 3 4 4 3 18 3');
    const moodle = await desk.labs('export moodle fall');
    expect([parse(moodle.stdout).length, moodle.stderr]).toEqual([46, expect.stringContaining('u15@example.edu')]);
  });

  test('its page links to each mark, and its texts stay texts', () => {
    const page = desk.read('fall/report/index.html');
    const links = [...page.matchAll(/href="([^"]+)"/g)].map(([, href = '']) => join('fall', 'report', href));
    expect(new Set(links).size).toBe(305);
    expect(links.filter((path) => !desk.read(path).startsWith('<!doctype'))).toEqual([]);
    expect(page).not.toContain('<b>Systems');
  });

  test('an extension for the first lab ends with what it changes in later ones', async () => {
    const { stdout } = await new Desk({ 'ill.csv': 'email,days\nu5@example.edu,2' }, desk.folder).labs(
      'grade --assignment canvas --extensions ill.csv --out fall',
    );
    expect(stdout.slice(stdout.indexOf('the term: '))).toMatchInlineSnapshot(`
      "the term: fall/grades.csv, report/index.html
      3 grades have changed:
        canvas  1005 (Jo Müllerfa): 4 → 4
            a different extension
            on time: submitted before the deadline, 2026-09-03 23:59 America/New_York (extended)
        moodle  1005 (Jo Müllerfa): 3 → 4
            different late days in earlier assignments
            2 days late (partial days count): submitted after the deadline, 2026-09-15 23:59 America/New_York; 2 late days used, 1 left; no penalty
        clones  1005 (Jo Müllerfa): 3 → 4
            different late days in earlier assignments
            1 day late (partial days count): submitted after the deadline, 2026-10-27 23:59 America/New_York; 1 late day used, 0 left; no penalty
      "
    `);
  });

  test('a regraded lab keeps its deadline until the new one is asked for, and then takes the old run’s place', async () => {
    const moved = {
      ...TERM.assignments,
      canvas: { ...TERM.assignments.canvas, deadline: `${dayOf(0, 4)}T23:59:00-04:00` },
    };
    new Desk({ 'grading.config.json': JSON.stringify({ ...TERM, assignments: moved }) }, desk.folder);
    const kept = await desk.labs('regrade fall/canvas --students u0@example.edu');
    expect(kept.stdout).toMatch(/no grade has changed\n$/);
    expect(kept.stderr).toContain('canvas keeps the policy under which it was graded');
    expect((await desk.labs('regrade fall/canvas --recount')).stdout).toContain('autolab  1015 (Jo Müllerpa): 3 → 4');
    expect(scoresOf('u15@example.edu')).toBe('4 4  4 4 16 1');
    expect(desk.scores('fall/history/canvas-1')[1015]).toBe(3);
    expect((await desk.labs('verify fall/autolab --cells 0')).exitCode).toBe(0);
  });

  test('nothing is exported from a term that a command has left half counted', async () => {
    appendFileSync(join(desk.folder, 'fall', 'canvas', 'journal.jsonl'), '{"seq":');
    expect((await desk.labs('export csv fall/clones')).stderr).toContain(
      'canvas has changed since the school term’s grades',
    );
    expect((await desk.labs('term fall')).stdout).toMatch(
      /1015 \(Jo Müllerpa\) +4 +4 +missing +4 \(1 d\) +4 +16 of 20 +1 +group Team 3\n/,
    );
    expect((await desk.labs('export csv fall')).stdout).toBe(desk.read('fall/grades.csv'));
  });
});
