import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { openPossibleDownloads } from '../../../../src/class/intake/collect-class.ts';
import { findOwners } from '../../../../src/class/intake/find-owners.ts';
import { findSubmissions } from '../../../../src/class/intake/find-submissions.ts';
import { joinRosters } from '../../../../src/class/people/join-rosters.ts';
import { readRoster } from '../../../../src/class/people/roster.ts';
import type { ClassEntry } from '../../../../src/class/record/journal-record.ts';
import { findIsolation } from '../../../../src/runner/execution/isolation.ts';
import { folderWith } from '../../../cli/labs.ts';

const { sandbox } = findIsolation({ limits: { memoryMb: 128, stepCpuMs: 2_000, cpuS: 20 }, isStrict: false }).isolation;

interface Start {
  roster?: string;
  before?: ClassEntry[];
  paths?: string[];
}

/** For each student but Zed, who has a plain folder, the name at the top of the class under which their work lies. */
async function owners(files: readonly string[], { roster, before = [], paths = ['.'] }: Start = {}): Promise<string> {
  const home = folderWith({
    ...Object.fromEntries([...files, 'zed/raft.ts'].map((file) => [file, ''])),
    'roster.csv': roster ?? '',
  });
  const warn = () => {};
  const members = joinRosters(roster === undefined ? [] : [readRoster(join(home, 'roster.csv'), null)], before, warn);
  const search = { sandbox, scratch: folderWith({}), onIgnored: () => {}, isStudent: () => false };
  const found = await findSubmissions(
    paths.map((path) => join(home, path)),
    search,
  );
  return findOwners(members, openPossibleDownloads(members, found, warn), warn)
    .owners.filter(({ id }) => id !== 'zed')
    .map(({ id, isUnclear, sources: [source] }) => {
      const place = source === undefined ? '-' : relative(home, source.shown).split('/')[0];
      return `${id}:${isUnclear ? '?' : place}`;
    })
    .sort()
    .join(' ');
}

const BOB = 'bob_10233_998877_lab.tgz';
const CY = 'cy_10234_998878_lab.tgz';
const LISTED: ClassEntry = {
  id: 'bob',
  student: { canvas_name: 'bob', canvas_id: '10233' },
  digest: 'code',
  problem: null,
  isMissing: false,
  leftOut: [],
  submittedAtMs: null,
  extension: null,
  isListed: false,
};

test.each<[string, string[], string, Start?]>([
  ['from Canvas', [`a/${BOB}`, `a/${CY}`], 'bob:a cy:a'],
  ['of one student, beside notes', [`a/${BOB}`, 'a/notes.txt', 'a/list.csv'], 'bob:a'],
  ['from Moodle', ['DS-Lab 2-4711/Bo Ek_7_assignsubmission_file_/raft.ts'], '7:DS-Lab 2-4711'],
  ['with a folder that the staff added', [`a/${BOB}`, `a/${CY}`, 'a/di/raft.ts'], 'bob:a cy:a di:a'],
  ['beside another one', [`a/${BOB}`, `b/${CY}`], 'bob:a cy:b'],
  ['with a roster', [`a/${BOB}`], '10233:a', { roster: 'id\n10233\nzed' }],
  ['at a second start', [`a/${BOB}`], 'bob:a', { before: [{ ...LISTED, isFromPossibleDownload: true }] }],
  ['that is named on the command line', [`a/${BOB}`], 'bob:a', { before: [LISTED], paths: ['.', 'a'] }],
])('a download of any name is found among students’ folders: %s', async (_, files, expected, start) => {
  expect(await owners(files, start)).toBe(expected);
});

test.each<[string, string[], string, Start?]>([
  ['Bob’s folder', [`ann/${BOB}`, 'bob/raft.ts'], 'ann:ann bob:bob'],
  ['Bob’s upload', ['ann/other_10233_999999_raft.ts', `canvas/${BOB}`], 'ann:ann bob:canvas'],
  ['Bob’s work of an earlier start', [`ann/${BOB}`], 'ann:ann bob:-', { before: [LISTED] }],
  ['Bob’s folder under his login', [`ann/${BOB}`, 'bb/raft.ts'], 'bb:bb', { roster: 'id,canvas_id\nbb,10233' }],
  ['Bob’s group', [`ann/${BOB}`, 'owls/raft.ts'], '10233:owls', { roster: 'canvas_id,group\n10233,Owls' }],
  ['Bob, who handed in nothing', [`x/${BOB}`], '10233:- ann:x', { roster: 'id,path\nann,x\n10233,' }],
  ['a year', ['ann/lab_824_2026_final.tgz'], 'ann:ann'],
  ['numbers of labs', ['ann/lab_1_4711234_x.tgz', 'ann/lab_2_4711234_x.tgz'], 'ann:ann'],
  ['an old upload beside the code', ['ann/lab2/raft.ts', 'ann/leeann_10235_998800_lab1.tgz'], 'ann:ann'],
])('names in Ann’s folder change nobody’s submission: %s', async (_, files, expected, start) => {
  expect(await owners(files, start)).toBe(expected);
});

test.each([
  ['an upload', 'bob_10233_111111_lab2.tgz', 'bob_10233_999999_raft.ts'],
  ['a folder of that name', 'bob_10233_111111_lab2/raft.ts', 'bob_10233_999999_raft.ts'],
])('a file of Ann’s is not joined to Bob’s work, which is %s', async (_, ofBob, ofAnn) => {
  expect(await owners([ofBob, `ann/${ofAnn}`])).toBe(`ann:ann bob:${ofBob.split('/')[0]}`);
});
