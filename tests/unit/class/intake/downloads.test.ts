import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type CollectOptions, collectClass } from '../../../../src/class/intake/collect-class.ts';
import { platformName } from '../../../../src/class/intake/platform-name.ts';
import { readRoster } from '../../../../src/class/people/roster.ts';
import { findIsolation } from '../../../../src/runner/execution/isolation.ts';
import { folderWith } from '../../../cli/labs.ts';
import { commit, filesIn, git } from '../../../clones.ts';
import { type Files, writeFiles } from '../../../hand-ins.ts';

const { sandbox } = findIsolation({ limits: { memoryMb: 128, stepCpuMs: 2_000, cpuS: 20 }, isStrict: false }).isolation;
const CODE = { 'raft.ts': 'export function makeRaft() {}\n' };

function optionsFor(files: Files, rosters: readonly string[] = []): CollectOptions {
  return {
    paths: [writeFiles(folderWith({}), files)],
    rosters: rosters.map((text) => readRoster(join(folderWith({ 'a.csv': text }), 'a.csv'), null)),
    extensions: [],
    before: [],
    policy: null,
    entries: {},
    codeFolder: folderWith({}),
    sandbox,
  };
}

const row = (user: string, owner: string, { day = '01', classroom = 'ds' } = {}) =>
  `${user},2026-10-${day}T20:00:00Z,,https://github.com/org/${classroom}-lab-${owner}/compare/abc...def`;
const scores = (...rows: string[]) => ['username,datetime,submission_tag,review_url', ...rows].join('\n');
const GROUPS = scores(row('ann', 'group-1'), row('bob', 'group-1'), row('cy', 'group-11'));
const FOUNDED = scores(row('ann', 'ann'), row('bob', 'ann'));
const SECOND = scores(row('di', 'group-1', { classroom: 'os' }));
const named = (...names: string[]): Files =>
  Object.fromEntries(names.map((name) => (name.endsWith('.zip') ? [name, ''] : [`${name}/raft.ts`, ''])));

test.each<[string, Files, string[], string]>([
  [
    'numbered groups',
    named('ds-lab-group-1', 'ds-lab-group-11'),
    [GROUPS],
    'ann:ds-lab-group-1 bob:ds-lab-group-1 cy:ds-lab-group-11',
  ],
  ['their zip', { 'a.zip': named('group-1.zip', 'group-11.zip') }, [GROUPS], 'ann:group-1 bob:group-1 cy:group-11'],
  [
    'the zip of a second classroom',
    { 'os-lab-submissions (1).zip': named('group-1.zip') },
    [GROUPS, SECOND],
    'ann: bob: cy: di:group-1',
  ],
  [
    'the zips of two classrooms',
    { 'ds-lab-submissions.zip': named('group-1.zip'), 'os-lab-submissions.zip': named('group-1.zip') },
    [GROUPS, SECOND],
    'ann:group-1 bob:group-1 cy: di:group-1',
  ],
  ['a number that two classrooms have', named('group-1.zip'), [GROUPS, SECOND], 'ann:? bob:? cy: di:?'],
  ['a classroom without its table', { 'os-lab-submissions.zip': named('group-1.zip') }, [GROUPS], 'ann:? bob:? cy:'],
  ['the zip of a founder’s group', { 'ds-lab-submissions.zip': named('ann.zip') }, [FOUNDED], 'ann:ann bob:ann'],
  [
    'a student who has changed groups',
    named('ds-lab-group-1', 'ds-lab-group-11'),
    [`${GROUPS}\n${row('bob', 'group-11', { day: '02' })}`],
    'ann:ds-lab-group-1 bob:ds-lab-group-11 cy:ds-lab-group-11',
  ],
  [
    'a student who has joined another founder',
    named('ds-lab-ann', 'ds-lab-cy'),
    [[FOUNDED, row('bob', 'cy', { day: '02' }), row('cy', 'cy', { day: '02' })].join('\n')],
    'ann:ds-lab-ann bob:ds-lab-cy cy:ds-lab-cy',
  ],
  ['a copy for each member', named('ann', 'bob'), [FOUNDED], 'ann:ann bob:bob'],
  [
    'a founder who has left',
    named('ds-lab-ed'),
    [scores(row('ann', 'ed'), row('bob', 'ed'))],
    'ann:ds-lab-ed bob:ds-lab-ed',
  ],
  ['a zip without a roster', { 'ds-lab-submissions (1).zip': named('ann.zip', 'bob.zip') }, [], 'ann:ann bob:bob'],
  [
    'a zip of clones',
    { 'a.zip': named('all/ds-lab-ann', 'all/ds-lab-bob') },
    ['github\nann\nbob'],
    'ann:ds-lab-ann bob:ds-lab-bob',
  ],
  [
    'single archives of GitHub',
    named('org-ds-lab-group-1-a1b2c3d', 'ds-lab-di-main'),
    [`${GROUPS}\ndi,,,`],
    'ann:org-ds-lab-group-1-a1b2c3d bob:org-ds-lab-group-1-a1b2c3d cy: di:ds-lab-di-main',
  ],
  [
    'an account that is another student’s id',
    named('bob', 'b2'),
    ['id,name,github\nann,Ann Lee,bob\nbob,Bob Ek,b2', scores(row('bob', 'bob'), row('b2', 'b2'))],
    'ann:bob bob:b2',
  ],
  [
    'a student’s zip with others’ names in it',
    { 'ds-lab-ann.zip': named('bob.zip', 'cy.zip') },
    ['github\nann\nbob\ncy'],
    'ann:ds-lab-ann bob: cy:',
  ],
  [
    'Autolab’s hand-ins with three words',
    named('1_lab_ann@x.edu_2_handin.zip', '2_lab_ann@x.edu_2_handin.zip', '1_raft_b_o@x.edu_lab_handin.zip'),
    ['id,email\nann,ann@x.edu\nbo,b_o@x.edu'],
    'ann:ann@x.edu bo:b_o@x.edu',
  ],
  [
    'Canvas’ anonymous uploads',
    { 'a.zip': named('anon_aB3xZ_9001_a.zip', 'anon_aB3xZ_9002_b.zip', 'LATE_anon_aB4xZ_9003_a.zip') },
    [],
    'anon_aB3xZ:anon_aB3xZ anon_aB4xZ:anon_aB4xZ',
  ],
  [
    'names that begin with a date and a time',
    named('20261030_101500_ann.zip', '20261031_111500_bob.zip'),
    [],
    '20261030_101500_ann:20261030_101500_ann 20261031_111500_bob:20261031_111500_bob',
  ],
  ['a student’s zip without a roster', { 'ann.zip': named('lab.zip', 'report.zip') }, [], 'ann:ann'],
])('submissions find their students: %s', async (_, files, rosters, expected) => {
  const { entries } = await collectClass(optionsFor(files, rosters), async ({ id }) => ({ digest: id, leftOut: [] }));
  expect(entries.map(({ id, digest, question }) => `${id}:${question ? '?' : digest}`).join(' ')).toBe(expected);
});

const DATE = '2026-10-01T12:00:00Z';

test('a zip of clones keeps their commits', async () => {
  const folder = folderWith({});
  const hash = commit(join(folder, 'ann'), CODE, DATE);
  const clone = filesIn(folder);
  const { entries } = await collectClass(optionsFor({ 'a.zip': { ...clone, ...named('bob') } }, ['id\nann\nbob']));
  expect(entries.map(({ commit }) => commit)).toEqual([{ hash, timeMs: Date.parse(DATE) }, undefined]);
});

test.each([
  ['a folder inside a clone', [], 'origin/lab'],
  ['a worktree', ['worktree', 'add', '../ann'], 'ann'],
  ['a folder inside a worktree', ['worktree', 'add', '../ann'], 'ann/lab'],
  ['a shared clone', ['clone', '--shared', '.', '../ann'], 'ann'],
])('the sandbox finds the commit of %s', async (_, words, path) => {
  const folder = folderWith({});
  const hash = commit(join(folder, 'origin'), { 'lab/raft.ts': CODE['raft.ts'] }, DATE);
  if (words.length > 0) git(join(folder, 'origin'), words);
  const { entries } = await collectClass({ ...optionsFor({}, [`id,path\nann,${folder}/${path}`]), paths: [] });
  expect(entries.map(({ commit }) => commit)).toEqual([{ hash, timeMs: Date.parse(DATE) }]);
});

test.each([
  ['anon_aB3xZ_998877_lab.zip', 'anon_aB3xZ undefined false lab.zip'],
  ['LATE_anon_aB3xZ_998877_lab.zip', 'anon_aB3xZ undefined true lab.zip'],
  ['anon_aB3xZ_998877_lab_2_2026_final.zip', 'anon_aB3xZ undefined false lab_2_2026_final.zip'],
  ['LATE_anon_12345_text.html', 'anon_12345 undefined true text.html'],
  ['LATE_10233_998877_lab.zip', '10233 10233 true lab.zip'],
  ['anon_10233_998877_lab.zip', 'anon 10233 false lab.zip'],
  ['anon_LATE_10233_998877_lab.zip', 'anon 10233 true lab.zip'],
  ['2023001_10233_998877_lab.zip', '2023001 10233 false lab.zip'],
  ['20261030_101500_ann.zip', undefined],
  ['100_1790000000_test.log', undefined],
])('with anonymous grading, Canvas’ name %s means %s', (name, expected) => {
  const read = platformName(name);
  expect(read && `${read.id} ${read.student.canvas_id} ${read.isLate} ${read.file}`).toBe(expected);
});

test('submissions are read side by side, and their order of ending changes nothing', async () => {
  const options = optionsFor(named('a', 'b', 'c', 'd'));
  const progress: string[] = [];
  const ends: (() => void)[] = [];
  const together = await collectClass(
    { ...options, jobs: 2, onProgress: (read, all) => progress.push(`${read}/${all}`) },
    async ({ id }) => {
      await new Promise<void>((end) => {
        if (ends.push(end) === 2) for (const each of ends.splice(0).reverse()) each();
      });
      return { digest: id, leftOut: [] };
    },
  );
  expect(together).toEqual(await collectClass(options, async ({ id }) => ({ digest: id, leftOut: [] })));
  expect(progress).toEqual(['0/4', '0/4', '1/4', '2/4']);
});
