import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fillCanvasExport } from '../../../../src/class/gradebooks/canvas-csv.ts';
import { moodleCsv } from '../../../../src/class/gradebooks/moodle-csv.ts';
import { matchClones } from '../../../../src/class/intake/clone-names.ts';
import { withoutPlatformFiles } from '../../../../src/class/intake/student-files.ts';
import { readRoster } from '../../../../src/class/people/roster.ts';
import { Table } from '../../../../src/class/tables/table.ts';
import { folderWith } from '../../../cli/labs.ts';
import { classOf } from '../grades/small-class.ts';

const [EARLY, LATE] = ['2026-10-30T20:00:00Z', '2026-11-02T20:00:00Z'];
const ROSTER = `username,first_name,last_name,email,section,github_id,role
gh1,Ann,Lee,ann@x.edu,A,11,student
prof,Pat,Roe,pat@x.edu,,12,teacher
,,,invited@x.edu,,,`;
const DOWNLOADED = `username,first_name,last_name,email,section,score,max_score,datetime,submission_tag,submitted_by,review_url,late,override
gh1,Ann,Lee,ann@x.edu,A,9,9,${LATE},submit/b,gh1,,true,
gh1,Ann,Lee,ann@x.edu,A,0,9,${EARLY},submit/a,gh1,,false,
gh2,Bo,Ek,bo@x.edu,A,9,9,${EARLY},submit/a,gh2,,false,
gh3,Cy,Ott,cy@x.edu,A,9,9,${EARLY},submit/a,gh2,,false,
gh4,Di,Wu,di@x.edu,A,,,,,,,,`;
const OF_PAGE = `name,first_name,last_name,usernames,score,max_score,submissions,submitted_at,late,commit,review,release
Ann Lee,Ann,Lee,gh1,9,9,2,${LATE},yes,,,
Bo Ek,Bo,Ek,"gh2, gh3",9,9,1,${EARLY},no,,,
Di Wu,Di,Wu,gh4,,,0,,,,,`;

const read = (text) => readRoster(join(folderWith({ 'a.csv': text }), 'a.csv'), null);

test.each([
  ['gh teacher download', DOWNLOADED],
  ['the web page', OF_PAGE],
])('the scores of %s give each student’s newest time, and a group its one clone', (_, text) => {
  const { entries, notes } = read(text);
  expect(entries.map(({ id, platformTime }) => [id, platformTime])).toEqual([
    ['gh1', Date.parse(LATE)],
    ['gh2', Date.parse(EARLY)],
    ['gh3', Date.parse(EARLY)],
    ['gh4', ''],
  ]);
  expect(notes.join()).toContain('which students can set');
  expect([...matchClones([{ id: 'ds-lab2-gh1' }, { id: 'ds-lab2-gh3' }], entries).values()]).toMatchObject([
    { match: { person: { id: 'gh1' } }, group: [] },
    { group: [{ id: 'gh2' }, { id: 'gh3' }] },
  ]);
});

test('the roster has the students, with or without an account, and not the staff', () => {
  expect(read(ROSTER).entries.map(({ id }) => id)).toEqual(['gh1', 'invited@x.edu']);
});

test.each([{}, { key: 'SIS Login ID' }])('an account is no login, and no ID number (%j)', (request) => {
  const grades = classOf([{ ...read(ROSTER).entries[0], fate: () => 'passed' }]);
  const canvas = new Table('', 'Student,ID,SIS Login ID,Lab (9)\n"Lee, Gil",1,gh1,\n"Lee, Ann",2,ann@x.edu,');
  expect(fillCanvasExport(canvas, grades, { assignment: '9', ...request }).changes).toMatchObject([
    { student: 'gh1 (Lee, Ann)' },
  ]);
  expect(() => moodleCsv(grades, { by: 'id', hasBom: false })).toThrow('no ID number is known for gh1');
});

test.each([
  ['', ['raft.ts', 'data/result.json']],
  ["import './results.json'", ['raft.ts', 'results.json', 'data/result.json']],
])('the platform’s files are left out, unless the code (%j) uses them', (code, kept) => {
  const names = ['raft.ts', 'result.json', 'results.json', '.classroom50.yaml', 'data/result.json'];
  expect([...withoutPlatformFiles(new Map(names.map((name) => [name, Buffer.from(code)]))).keys()]).toEqual(kept);
});
