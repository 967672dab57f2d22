import { describe, expect, test } from 'vitest';
import type { Files } from '../../../hand-ins.ts';
import { clone, dated } from './paper-clones.ts';
import { due, PaperTerm, type Start, times } from './paper-term.ts';

const [IN_TIME, LATE] = ['2026-10-01T20:00:00Z', '2026-10-03T20:00:00Z'];

/** A punctual commit, one that is two days late, and one that no table has. */
const [A, B, C] = [dated(IN_TIME), dated(LATE), dated('2026-10-02T00:00:00Z')];

const PLAIN = { 'ds-lab-ann/raft.ts': 'good' };
const tag = (hash: string) => `submit/2026-10-01T20-00-00Z-${hash.slice(0, 7)}`;
const link = (hash: string, repository = 'ds-lab-ann') => `https://github.com/org/${repository}/compare/${C}...${hash}`;
const scores = (...rows: string[]) => ['username,datetime,submission_tag,review_url', ...rows].join('\n');
const row = (hash: string, time: string) => `ann,${time},${tag(hash)},${link(hash)}`;
const page = (hash: string, time: string) =>
  `usernames,submissions,submitted_at,commit\nann,2,${time},https://github.com/org/ds-lab-ann/commit/${hash}`;
const grades = (time: string) =>
  `github_username,roster_identifier,student_repository_name,submission_timestamp\nann,ann,ds-lab-ann,${time}`;
const BOTH = scores(row(B, LATE), row(A, IN_TIME));

/** After each start: the marks, and `!` for a warning. */
async function marksAfter(...starts: Start[]): Promise<string> {
  const term = new PaperTerm(due('2026-10-01'));
  const marks: string[] = [];
  for (const start of starts) {
    await term.grade('lab', start);
    marks.push(Object.values(term.marks('lab')).join() + (term.warnings.length > 0 ? '!' : ''));
  }
  return marks.join(' ');
}

test.each<[string, Files, string, string]>([
  ['the newest commit', clone(B), BOTH, '2'],
  ['an older commit', clone(A), BOTH, '4!'],
  ['a commit that the table lacks', clone(B), scores(row(A, IN_TIME)), '?'],
  [
    'a commit that the table lacks, with a forged date',
    clone(dated('2026-10-01T19:00:00Z')),
    scores(row(A, IN_TIME)),
    '?',
  ],
  ['a late commit that changes no code', clone(dated(LATE, A)), scores(row(A, IN_TIME)), '4'],
  ['a commit that changes no code after a late one', clone(dated(IN_TIME, B)), BOTH, '2'],
  ['a listed commit that cannot be read', clone('a1'.repeat(20)), scores(row('a1'.repeat(20), IN_TIME)), '?'],
  ['a commit that was submitted twice', clone(A), scores(row(A, LATE), row(A, IN_TIME)), '4'],
  ['a commit that only a tag names', clone(A), scores(`ann,${LATE},${tag(B)},`, `ann,${IN_TIME},${tag(A)},`), '4!'],
  ['a tag that names another commit than its link', clone(B), scores(`ann,${IN_TIME},${tag(B)},${link(A)}`), '?'],
  ['a tag of the student’s own', clone(A), scores(`ann,${IN_TIME},submit/final,${link(A.toUpperCase())}`), '4'],
  ['a row without a commit, which has its date', clone(A), scores(row(B, LATE), `ann,${IN_TIME},submit/x,`), '4!'],
  [
    'a commit that was punctual only in the student’s earlier group',
    clone(A),
    scores(`ann,${IN_TIME},,${link(A, 'ds-lab-group-1')}`, row(A, LATE)),
    '2',
  ],
  ['the commit of the web page’s table', clone(B), page(B, LATE), '2'],
  ['an older commit than that of the web page', clone(A), page(B, LATE), '?'],
  ['a newer commit than that of the web page', clone(B), page(A, IN_TIME), '?'],
  ['a clone without a commit', clone(''), BOTH, '?'],
  [
    'a folder that is named after a punctual commit',
    { [`ann/org-ds-lab-ann-${A.slice(0, 7)}/a`]: '', 'ann/raft.ts': 'good' },
    BOTH,
    '?',
  ],
  ['plain files and one row', PLAIN, scores(row(B, LATE)), '?'],
  ['plain files and rows that cost the same', PLAIN, scores(row(B, IN_TIME), row(A, '2026-09-30T20:00:00Z')), '?'],
  ['plain files and rows that do not', PLAIN, BOTH, '?'],
  [
    'an account that looks like a commit',
    { 'ds-lab-abc1234/raft.ts': 'good' },
    scores(`abc1234,${LATE},${tag('abc1234')},`),
    '?',
  ],
  [
    'an account that ends like a commit, and its partner',
    { 'ds-lab-joe-ab12345/raft.ts': 'good' },
    scores(...['joe-ab12345', 'ann'].map((user) => `${user},${LATE},,${link('ab12345', 'ds-lab-joe-ab12345')}`)),
    '?,?',
  ],
  ['GitHub Classroom and a punctual push', clone(dated('2026-09-30T20:00:00Z')), grades(IN_TIME), '4'],
  ['GitHub Classroom and a clock that is ahead', clone(dated('2026-10-01T20:03:00Z')), grades(IN_TIME), '4'],
  ['GitHub Classroom and a late push', clone(dated('2026-10-03T19:00:00Z')), grades(LATE), '2'],
  ['GitHub Classroom and a newer clone', clone(B), grades(IN_TIME), '?'],
  ['GitHub Classroom and an older clone', clone(A), grades(LATE), '?'],
  ['GitHub Classroom and a later commit that changes no code', clone(dated(LATE, A)), grades(IN_TIME), '4'],
  ['GitHub Classroom and a commit that cannot be read', clone('b2'.repeat(20)), grades(IN_TIME), '?'],
  ['GitHub Classroom and plain files', PLAIN, grades(LATE), '?'],
])('a time belongs to a commit: %s', async (_, files, roster, marks) => {
  expect(await marksAfter({ files, rosters: [roster] })).toBe(marks);
});

test.each([
  ['the newest commit', B, []],
  ['an older commit', A, ['the platform’s table has a later commit than the one that is graded: ann']],
  ['a commit that the table lacks', C, ['the graded code is not a commit of the platform’s table: ann']],
])('without a late policy, a clone that may be outdated only gets a warning: %s', async (_, hash, warnings) => {
  const term = new PaperTerm({});
  await term.grade('lab', { files: clone(hash), rosters: [BOTH] });
  expect([term.marks('lab'), term.warnings]).toEqual([{ ann: 4 }, warnings]);
});

test.each<[string, Files, string, string]>([
  ['a part of a clone with a late repair', clone(B), 'ann,in/ds-lab-ann/lab', '?'],
  ['a part of a punctual clone', clone(A), 'ann,in/ds-lab-ann/lab', '4'],
  ['a part of the staff’s repository', clone(B), 'ann,in/ds-lab-ann/lab\nbob,in/ds-lab-ann/bob', '?,4'],
])('a roster’s path leads to %s', async (_, repository, paths, marks) => {
  const files = { ...repository, 'ds-lab-ann/lab/raft.ts': 'good', 'ds-lab-ann/bob/raft.ts': 'good, too' };
  const term = new PaperTerm(due('2026-10-01'));
  await term.grade('lab', { files, rosters: [`github,path\n${paths}`, scores(row(A, IN_TIME))] });
  expect(Object.values(term.marks('lab')).join()).toBe(marks);
});

test('all members of a group get the time of their clone’s commit', async () => {
  const rows = ['ann', 'bob'].flatMap((user) => [`${user},${IN_TIME},,${link(A, 'ds-lab-group-1')}`]);
  const start = (hash: string) => ({ files: clone(hash, 'ds-lab-group-1'), rosters: [scores(...rows)] });
  expect(await marksAfter(start(A), start(B))).toBe('4,4 ?,?');
});

describe('in a run that goes on', () => {
  const OLD = scores(row(A, IN_TIME));
  const unlisted = { files: clone(B), rosters: [OLD] };
  const doubtful = { files: clone(A), rosters: [grades(LATE)] };
  const answer = (time: string) => ({ rosters: [times(`ann,${time}`)] });

  test.each<[string, Start[], string]>([
    ['a later table dates the commit', [unlisted, {}, { rosters: [BOTH] }], '? ? 2'],
    ['an older table changes nothing', [{ files: clone(B), rosters: [BOTH] }, { rosters: [OLD] }], '2 2'],
    ['the table may come after the clones', [{ files: clone(A, 'ann') }, { rosters: [BOTH] }], '4! 4!'],
    ['a listed commit is checked out', [unlisted, { files: clone(A), rosters: [OLD] }], '? 4'],
    [
      'the staff goes back to the punctual commit',
      [B, A].map((hash) => ({ files: clone(hash), rosters: [BOTH] })),
      '2 4!',
    ],
    [
      'a commit keeps its time when the page shows a later one',
      [{ files: clone(A), rosters: [page(A, IN_TIME)] }, { rosters: [page(B, LATE)] }],
      '4 4!',
    ],
    ['the rows of two tables count', [{ files: clone(A), rosters: [OLD, page(B, LATE)] }], '4!'],
    ['the staff’s time outlasts the tables', [unlisted, answer(IN_TIME), unlisted, { rosters: [BOTH] }], '? 4 4 4'],
    ['the staff confirms the table’s time', [doubtful, answer(LATE), doubtful], '? 2 2'],
    [
      '--keep-time accepts a repair',
      [{ files: clone(A), rosters: [OLD] }, { ...unlisted, keepTime: 'ann' }, unlisted],
      '4 4 4',
    ],
    [
      'the staff’s time is not that of the next commit',
      [unlisted, answer(IN_TIME), { files: clone(C), rosters: [OLD] }],
      '? 4 ?',
    ],
  ])('%s', async (_, starts, marks) => {
    expect(await marksAfter(...starts)).toBe(marks);
  });
});

test('a review names the commit and the remedy', async () => {
  const questions: unknown[] = [];
  for (const [files, roster] of [
    [clone(C), BOTH],
    [clone(''), BOTH],
    [PLAIN, BOTH],
    [clone(A), grades(LATE)],
  ] as const) {
    const term = new PaperTerm(due('2026-10-01'));
    await term.grade('lab', { files, rosters: [roster] });
    questions.push(term.question('lab', 'ann'));
  }
  expect(questions).toMatchInlineSnapshot(`
    [
      "the platform’s table has no time for the graded commit 8460682: download the table and the code again, check out a commit that the table has, or set its submitted_at in a roster",
      "the clone has no commit that can be read, so the platform’s table cannot date it: clone the repository again, or set its submitted_at in a roster",
      "the code does not prove which commit it is, so the platform’s table cannot date it: grade the clone, or the platform’s download under its own name, or set its submitted_at in a roster",
      "the graded commit c9abc86 is dated 2026-10-01T20:00:00.000Z, but the platform’s table has 2026-10-03T20:00:00.000Z, which may be the time of another commit: update the clone, or set its submitted_at in a roster",
    ]
  `);
});
