import { describe, expect, test } from 'vitest';
import { clone, dated } from './paper-clones.ts';
import { due, folders, PaperTerm, type Start, times } from './paper-term.ts';

/** The marks after each of these starts, for a lab that is due on 1 October. */
async function marksAfter(...starts: Start[]): Promise<string[]> {
  const term = new PaperTerm(due('2026-10-01'));
  const marks: string[] = [];
  for (const start of starts) {
    await term.grade('run', start);
    marks.push(Object.values(term.marks('run')).join(' '));
  }
  return marks;
}

const [IN_TIME, LATE] = ['2026-10-01 12:00', '2026-10-03 12:00'];

describe('code that changes in a plain folder', () => {
  const start = (code: string, time?: string) => ({
    files: folders({ ann: code }),
    rosters: time === undefined ? [] : [times(`ann,${time}`)],
  });

  test('needs a time of its own, however the old one is spelled', async () => {
    expect(
      await marksAfter(
        start('half', IN_TIME),
        start('good', IN_TIME),
        start('good', '2026-10-01T16:00:00Z'),
        start('good', LATE),
      ),
    ).toEqual(['2', '?', '?', '2']);
  });

  test('gets no time of any earlier version', async () => {
    expect(await marksAfter(start('half', IN_TIME), start('half 2', LATE), start('good', IN_TIME))).toEqual([
      '2',
      '1',
      '?',
    ]);
  });

  test('is a question even if the first version had no time', async () => {
    expect(await marksAfter(start('half'), start('good'))).toEqual(['2', '?']);
  });

  test('keeps the old time if the staff says so', async () => {
    const mended = start('good', LATE);
    expect(await marksAfter(start('half', LATE), mended, { keepTime: 'ann' }, mended)).toEqual(['1', '?', '2', '2']);
  });

  test('is not in time because an upload to Canvas was', async () => {
    const upload = { files: { 'ann_1_9001_raft.ts': 'half' } };
    expect(await marksAfter(upload, start('good'))).toEqual(['2', '?']);
  });
});

describe('Moodle', () => {
  const worksheet = (time: string, status = '', due = '') =>
    `Identifier,Full name,Status,Due date,Last modified (submission)\nParticipant 1,Ann Lee,"${status}",${due},${time}\nParticipant 2,Bob Berg,,,${IN_TIME}`;
  const files = (code: string) =>
    folders({ 'Ann Lee_1_assignsubmission_file': code, 'Bob Berg_2_assignsubmission_file': 'good' });
  const pair = (code: string, ...cells: Parameters<typeof worksheet>) => ({
    files: files(code),
    rosters: [worksheet(...cells)],
  });

  test.each([
    ['Submitted for grading - Extension granted until: Monday, 5 October 2026, 11:59 PM', '4 4'],
    [
      'Submitted for grading - 12 hours 1 min late - Graded - Extension granted until: Friday, 2 October 2026, 11:59 PM -',
      '3 4',
    ],
    ['Zur Bewertung abgegeben - Erweiterung der Abgabe möglich bis: Montag, 5. Oktober 2026, 23:59', '4 4'],
    ['Submitted for grading\nExtension granted until: Monday, 5 October 2026, 11:59 PM\n', '4 4'],
    ['Ingestuurd - Extra tijd gegeven tot: maandag 5 mei 2026, 23:59', '? 4'],
    ['Submitted for grading - 1 day 12 hours late', '2 4'],
  ])('says "%s"', async (status, marks) => {
    expect(await marksAfter(pair('good', LATE, status))).toEqual([marks]);
  });

  test('has an override in the column of due dates', async () => {
    expect(await marksAfter(pair('good', LATE, '', '2026-10-04 23:59'))).toEqual(['4 4']);
  });

  test('a new worksheet without its download is a question', async () => {
    const starts = [pair('half', IN_TIME), { rosters: [worksheet(LATE)] }, pair('half', IN_TIME), pair('good', LATE)];
    expect(await marksAfter(...starts)).toEqual(['2 4', '? 4', '? 4', '2 4']);
  });

  test('an old download with its worksheet replaces nothing silently', async () => {
    const [first, second] = [pair('good', IN_TIME), pair('half', LATE)];
    expect(await marksAfter(first, second, first, second)).toEqual(['4 4', '1 4', '? 4', '1 4']);
  });

  test('work that the worksheet does not know yet is not in time', async () => {
    expect(await marksAfter(pair('good', '-'))).toEqual(['? 4']);
  });

  test('the worksheet does not undo the staff’s correction', async () => {
    const correction = { rosters: [`name,submitted_at\nAnn Lee,${IN_TIME}`] };
    expect(await marksAfter(pair('good', LATE), correction, pair('good', LATE))).toEqual(['2 4', '4 4', '4 4']);
  });
});

describe('Gradescope', () => {
  const TIMES: Record<number, string> = {
    900: '2026-10-01 02:52:07',
    1002: '2026-10-03 02:52:07',
    1100: '2026-10-03 03:00:00',
  };
  const listed = (number: number, who: string, history: number[] = []) =>
    `submission_${number}:\n  :submitters:\n  - :email: ${who}@x.edu\n    :sid: \n  :created_at: ${TIMES[number]}.938335000 Z\n` +
    `  :history: [${history.map((other) => `{ ":created_at": ${TIMES[other]}.938335000 Z }`).join()}]\n`;
  const exported = (code: Record<string, string>, list: string) => ({
    files: { ...folders(code), 'submission_metadata.yml': list },
  });
  const late = exported({ submission_1002: 'half' }, listed(1002, 'bob'));
  const early = exported({ submission_900: 'good' }, listed(900, 'bob'));
  const grades = (...rows: string[]) => ['Email,SID,Max Points,Submission Time,Lateness (H:M:S)', ...rows].join('\n');

  test('another active submission is a question, which the latest export or --forget answers', async () => {
    expect(await marksAfter(late, early, late, { ...early, forget: 'bob@x.edu' })).toEqual(['1.5', '?', '1.5', '4']);
  });

  test('an earlier submission counts if its history has the run’s, and the old export does not undo that', async () => {
    const withdrawn = exported({ submission_900: 'good' }, listed(900, 'bob', [1002]));
    expect(await marksAfter(late, withdrawn, late)).toEqual(['1.5', '4', '?']);
  });

  test('an earlier submission counts if the export has somebody’s later one', async () => {
    const later = exported(
      { submission_900: 'good', submission_1100: 'good' },
      listed(900, 'bob') + listed(1100, 'cy'),
    );
    expect(await marksAfter(late, later)).toEqual(['1.5', '4 3']);
  });

  test('withdrawn code does not get the time in the exported grades', async () => {
    expect(await marksAfter(late, { rosters: [grades(`bob@x.edu,,4,${TIMES[900]} +0000,00:00:00`)] })).toEqual([
      '1.5',
      '?',
    ]);
  });

  test('less lateness there is an extension if somebody else has the config’s deadline, and else a question', async () => {
    const both = exported(
      { submission_1002: 'good', submission_1100: 'good' },
      listed(1002, 'bob') + listed(1100, 'cy'),
    );
    const bob = `bob@x.edu,,4,${TIMES[1002]} +0000,00:00:00`;
    const cy = (lateness: string) => `cy@x.edu,,4,${TIMES[1100]} +0000,${lateness}`;
    expect(await marksAfter({ ...both, rosters: [grades(bob, cy('23:01:00'))] })).toEqual(['4 3']);
    const answer = { extensions: ['email,days\nbob@x.edu,0'] };
    expect(await marksAfter({ ...both, rosters: [grades(bob, cy('00:00:00'))] }, answer)).toEqual(['? ?', '3 ?']);
  });

  test.each(['  :output: |+\n    done\n\n...\n', '---\n', '...\n---\n'])(
    'the list may have %j between two submissions',
    async (gap) => {
      const list = `---\n${listed(900, 'ann')}${gap}${listed(1002, 'bob')}...\n`;
      expect(await marksAfter(exported({ submission_900: 'good', submission_1002: 'half' }, list))).toEqual(['4 1.5']);
    },
  );
});

describe('Autolab', () => {
  const FILES = {
    'ann_lee@x.edu_1_handin.tgz': 'good',
    'bob@x.edu_9_handin.tgz': 'half',
    'bob@x.edu_10_handin.tgz': 'good',
    '2_cy@x.edu_lab3_handin.tgz': 'half',
    'di@x.edu_di@x.edu_1_handin.tgz': 'good',
  };
  const ROSTER = ['ann_lee', 'bob', 'cy', 'di', 'ed']
    .map((id) => `f26,${id}@x.edu,${id},A,SCS,CS,3,,6.5840,1,A`)
    .join('\n');

  test('the highest version of each address counts, with Autolab’s roster or without', async () => {
    expect(await marksAfter({ files: FILES }, { rosters: [ROSTER] })).toEqual(['4 4 2 4', '4 4 2 4 -']);
    expect(await marksAfter({ files: FILES, rosters: [`sep=;\n${ROSTER.replaceAll(',', ';')}`] })).toEqual([
      '4 4 2 4 -',
    ]);
  });

  test('a version is compared only with Autolab’s own', async () => {
    const rosters = (time: string) => [`email,canvas_id,submitted_at\nbob@x.edu,7,${time}`];
    const canvas = { files: { 'bob_7_9001_raft.ts': 'half' }, rosters: rosters(IN_TIME) };
    const autolab = (version: number, code: string) => ({
      files: { [`bob@x.edu_${version}_handin.tgz`]: code },
      rosters: rosters(LATE),
    });
    expect(await marksAfter(canvas, autolab(2, 'good'), autolab(1, 'half 2'))).toEqual(['2', '2', '2']);
  });
});

describe('clones', () => {
  const ROSTER = '"identifier","github_username","github_id","name"\nalee,octo-ann,1,xX_x\nbberg,ann,2,\ncdoe,,,\n';
  const GRADES = 'assignment_name,github_username,roster_identifier,student_repository_name,submission_timestamp';

  test.each<[string, Record<string, string>, string, string]>([
    ['Classroom’s roster', { 'lab-3-Octo-Ann': 'good', 'lab-3-ann': 'half' }, ROSTER, '4 2 -'],
    [
      'a stranger whose name ends like a student’s',
      { 'lab3-octo-ann': 'good', 'lab3-not-ann': 'half', 'lab3-cdoe': 'half' },
      ROSTER,
      '4 - 2 ?',
    ],
    ['one name with two readings', { 'lab3-octo-ann': 'good' }, ROSTER, '? ? -'],
    [
      'two assignments in one folder',
      { 'a-ann': 'good', 'a-cdoe': 'good', 'b-ann': 'half', 'b-cdoe': 'half' },
      ROSTER,
      '- ? ?',
    ],
    ['an account that is another student’s id', { 'lab-bob': 'good' }, 'id,GitHub\nann,@bob\nbob,b2', '4 -'],
    [
      'teams',
      { 'lab3-team-rocket': 'good', 'lab3-cy': 'half' },
      'id,team\nann,Team Rocket\nbob,Team Rocket\ncy,',
      '4 4 2',
    ],
    ['a copy among plain folders', { ann: 'good', bob: 'good', 'old-ann': 'half' }, 'id\nann\nbob', '4 4 ?'],
  ])('with %s', async (_, code, roster, marks) => {
    expect(await marksAfter({ files: folders(code), rosters: [roster] })).toEqual([marks]);
  });

  test('with Classroom’s grades', async () => {
    const [punctual, late] = [dated('2026-10-01T20:00:00Z'), dated('2026-10-03T20:00:00Z')];
    const files = {
      ...clone(punctual, 'lab3-octo-ann'),
      ...clone(late, 'lab3-bobcat-1', 'half'),
      ...clone(punctual, 'lab3-zed'),
    };
    const roster = `${GRADES}\nlab3,octo-ann,alee,lab3-octo-ann,2026-10-01 20:00:00 UTC\nlab3,bobcat,bberg,lab3-bobcat-1,2026-10-03 20:00:00 UTC\nlab3,zed,,lab3-zed,`;
    expect(await marksAfter({ files, rosters: [roster] })).toEqual(['4 1 ?']);
  });
});
