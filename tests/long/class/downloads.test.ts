import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { HAS_TERMINAL, inTerminal } from '../../cli/in-terminal.ts';
import { folderWith } from '../../cli/labs.ts';
import { commit, git } from '../../clones.ts';
import { BUGGY, Desk, GOOD, HAS_SANDBOX } from '../../desk.ts';
import type { Files } from '../../hand-ins.ts';

/** Two late days cost half of the points. */
const [IN_TIME, LATE] = ['2026-10-31T12:00:00Z', '2026-11-02T12:00:00Z'];

function below(folder: string, files: Files): Files {
  return Object.fromEntries(Object.entries(files).map(([name, content]) => [`${folder}/${name}`, content]));
}

async function scoresOf(desk: Desk, words: string): Promise<Record<string, number | string>> {
  const { exitCode, stderr } = await desk.labs(`grade ${words} --out run`);
  expect([0, 4], stderr).toContain(exitCode);
  expect(stderr).not.toContain('submissions read');
  return desk.scores();
}

describe.skipIf(!HAS_SANDBOX)('the download of', () => {
  const CANVAS =
    'Student,ID,SIS Login ID,Section,Lab (9)\n    Points Possible,,,,4\n"Lee, Ann",101,ann,A,\n"Ek, Bo",102,bo,A,';
  const MOODLE = `Identifier,Full name,Status,Grade,Maximum Grade,Last modified (submission)
Participant 101,Ann Lee,Submitted,,4,"Saturday, 31 October 2026, 8:00 AM"
Participant 102,Bo Ek,Submitted,,4,"Monday, 2 November 2026, 8:00 AM"`;
  const gradescope = (id: number, time: string) =>
    `submission_${id}:\n  :submitters:\n  - :name: S${id}\n    :sid: '${id}'\n  :created_at: ${time} 08:00:00.000000000 -05:00\n`;

  test.each<[string, Files, string, unknown[]]>([
    ['Canvas', { 'leeann_101_90001_lab.zip': GOOD, 'ekbo_LATE_102_90002_lab.zip': GOOD }, CANVAS, [4, 'incomplete']],
    [
      'Canvas with anonymous grading',
      { 'anon_aB3xZ_90001_lab.zip': GOOD, 'LATE_anon_k7Qp2_90002_lab.zip': GOOD },
      '',
      [4, 'incomplete'],
    ],
    [
      'Moodle in folders',
      { 'Ann Lee_101_assignsubmission_file/lab.zip': GOOD, ...below('Bo Ek_102_assignsubmission_file', GOOD) },
      MOODLE,
      [4, 2],
    ],
    [
      'Moodle without folders, and with blind marking',
      { 'Participant_101_assignsubmission_file_lab.zip': GOOD, 'Participant_102_assignsubmission_file_lab.zip': GOOD },
      MOODLE,
      [4, 2],
    ],
    [
      'Gradescope',
      below('assignment_7_export', {
        ...below('submission_101', GOOD),
        ...below('submission_102', GOOD),
        'submission_metadata.yml': gradescope(101, '2026-10-31') + gradescope(102, '2026-11-02'),
      }),
      '',
      [4, 2],
    ],
    [
      'Blackboard',
      {
        'Lab 2_ann_attempt_2026-10-31-08-00-00.txt': 'Name: Ann Lee',
        'Lab 2_ann_attempt_2026-10-31-08-00-00_lab.zip': GOOD,
        'Lab 2_bo_attempt_2026-10-30-08-00-00_lab.zip': BUGGY,
        'Lab 2_bo_attempt_2026-11-02-08-00-00_lab.zip': GOOD,
      },
      '',
      [4, 2],
    ],
    [
      'Autolab',
      { 'ann@x.edu_1_handin.tgz': BUGGY, 'ann@x.edu_2_handin.tgz': GOOD, '1_bo@x.edu_lab2_handin.tgz': BUGGY },
      '',
      [4, 2],
    ],
    [
      'Classroom 50, without a table',
      { 'ann.zip': below('org-ds-lab-ann-a1a1a1a', GOOD), 'bo.zip': BUGGY },
      '',
      [4, 2],
    ],
  ])('%s is graded', async (_, files, roster, scores) => {
    const desk = new Desk({ 'ds-lab-submissions.zip': files, 'roster.csv': roster });
    const words = `ds-lab-submissions.zip${roster && ' --roster roster.csv'}`;
    expect(Object.values(await scoresOf(desk, words))).toEqual(scores);
  });
});

test.skipIf(!HAS_SANDBOX || !HAS_TERMINAL)(
  'a terminal shows how many submissions are read, until all are',
  async () => {
    const { folder } = new Desk({ 'class/ann.zip': GOOD, 'class/bo.zip': GOOD });
    const terminal = inTerminal('labs grade class --out run --jobs 1', { cwd: folder });
    expect((await terminal.screen()).join('\n')).not.toContain('submissions read');
    expect(terminal.raw()).toContain('1 of 2 submissions read');
  },
);

describe.skipIf(!HAS_SANDBOX)('a class on Classroom 50', () => {
  /** Each repository has a punctual commit with a bug, and a late repair. */
  const clones = folderWith({});
  const repositories = Object.entries({ ann: ['ann'], bo: ['bo'], 'group-1': ['cy', 'di'], ed: ['ed', 'flo'] }).map(
    ([owner, members]) => {
      const folder = join(clones, `ds-lab-${owner}`);
      const attempts = [{ time: IN_TIME, hash: commit(folder, { ...BUGGY, 'name.txt': owner }, IN_TIME) }];
      const repair = { time: LATE, hash: commit(folder, GOOD, LATE) };
      // Ann's repair has not been collected, and Bo's has not been downloaded.
      if (owner !== 'ann') attempts.unshift(repair);
      if (owner === 'bo') git(folder, ['checkout', 'HEAD~']);
      git(folder, ['gc']);
      git(folder, ['archive', '-o', `../.${owner}.zip`, `--prefix=org-ds-lab-${owner}/`, 'HEAD']);
      return { owner, members, attempts, url: `https://github.com/org/ds-lab-${owner}` };
    },
  );
  const zips = Object.fromEntries(
    repositories.map(({ owner }) => [`${owner}.zip`, readFileSync(join(clones, `.${owner}.zip`))]),
  );
  const files = {
    'ds-lab-submissions.zip': zips,
    ...below('ds-lab-submissions', zips),
    ...below('uploads', zips),
    ...below('late-lab-submissions', { 'ann.zip': zips['ann.zip'], 'bo.zip': zips['bo.zip'] }),
    'scores.csv': [
      'username,datetime,submission_tag,submitted_by,review_url',
      ...repositories.flatMap(({ members, attempts, url }) =>
        members.flatMap((user) =>
          attempts.map(({ time, hash }) => `${user},${time},submit/x,${members[0]},${url}/compare/0000000...${hash}`),
        ),
      ),
    ].join('\n'),
    'page.csv': [
      'usernames,submissions,submitted_at,commit',
      ...repositories.map(
        ({ members, attempts: [last], url }) => `"${members.join(', ')}",2,${last?.time},${url}/commit/${last?.hash}`,
      ),
    ].join('\n'),
  };

  test.each([
    ['its clones', 'scores.csv', clones, 2],
    ['its clones', 'page.csv', clones, 'incomplete'],
    ['its zip', 'scores.csv', 'ds-lab-submissions.zip', 2],
    ['its folder of zips', 'page.csv', 'ds-lab-submissions', 'incomplete'],
  ])('has the times of the commits in %s, with %s', async (_, table, path, bo) => {
    const scores = await scoresOf(new Desk(files), `${path} --roster ${table}`);
    expect(scores).toEqual({ ann: 'incomplete', bo, cy: 2, di: 2, ed: 2, flo: 2 });
  });

  test('has no time for an archive that a student may have made', async () => {
    const scores = await scoresOf(new Desk(files), 'uploads --roster scores.csv');
    expect(Object.values(scores)).toEqual(Array(6).fill('incomplete'));
  });

  test('has no time for an archive in a folder that only looks like the download', async () => {
    const scores = await scoresOf(new Desk(files), 'late-lab-submissions --roster scores.csv');
    expect(scores).toMatchObject({ ann: 'incomplete', bo: 'incomplete' });
  });
});
