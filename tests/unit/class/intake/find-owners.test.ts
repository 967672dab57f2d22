import { join } from 'node:path';
import { expect, it } from 'vitest';
import { findOwners } from '../../../../src/class/intake/find-owners.ts';
import { joinUploads } from '../../../../src/class/intake/found-submission.ts';
import { platformName } from '../../../../src/class/intake/platform-name.ts';
import { joinRosters } from '../../../../src/class/people/join-rosters.ts';
import { readRoster } from '../../../../src/class/people/roster.ts';
import { folderWith } from '../../../cli/labs.ts';

/** For each student, the position of their submission among the names; `?` for a question, and `-` for none. */
function owners(tables: readonly string[], names: readonly string[]): string {
  const rosters = tables.map((text) => readRoster(join(folderWith({ 'roster.csv': text }), 'roster.csv'), null));
  const found = joinUploads(names.map((name) => ({ path: name, shown: name, name, platform: platformName(name) })));
  const ignore = () => {};
  return findOwners(joinRosters(rosters, [], ignore), found, ignore)
    .owners.map(
      ({ id, isUnclear, sources: [source] }) => `${id}:${isUnclear ? '?' : source ? names.indexOf(source.shown) : '-'}`,
    )
    .join(' ');
}

const moodle = (...names: string[]) => names.map((name) => `${name}_assignsubmission_file_`);
const canvas = (...names: string[]) => names.map((name, i) => `${name}_900${i}_lab.zip`);
const ID_NUMBERS = 'id,name\n70,Ann Lee\n81,Bob Berg';
const WORKSHEET = 'Identifier,Full name,ID number\nParticipant 66,Ann Lee,70\nParticipant 70,Bob Berg,81';
const NUMBERS = '学号,姓名\n2026001,张三\n2026002,张三\n2026003,Ann Lee';
const ALL = '2026001:0 2026002:1 2026003:2';

it.each<[string, string[], string[], string]>([
  ['Ann’s ID number is Bob’s participant number', [ID_NUMBERS], moodle('Ann Lee_66', 'Bob Berg_70'), '70:? 81:?'],
  ['the worksheet settles that', [ID_NUMBERS, WORKSHEET], moodle('Ann Lee_66', 'Bob Berg_70'), '70:0 81:1'],
  ['a number with a stranger’s name', [ID_NUMBERS], moodle('Cy Ott_70'), '70:? 81:-'],
  ['a name that is somebody’s login', ['id,name\nlina,Lina Smith\nnli,"Li, Na"'], canvas('lina_35'), 'lina:? nli:?'],
  ['two people of one name', ['id,name\nw1,Wei Wang\nw2,Wei Wang'], moodle('Wei Wang_5'), 'w1:? w2:?'],
  ['the same with their ids', ['id,name\n36,Wei Wang\n37,Wei Wang'], canvas('wangwei_37', 'wangwei_36'), '36:1 37:0'],
  ['the same without a roster', [], canvas('wangwei_37', 'wangwei_36'), 'wangwei_37:0 wangwei_36:1'],
  [
    'a namesake who is not in the roster',
    ['id,name\n1,Al Ek\n2,Bo Ek\n3,Wei Wang'],
    canvas('ekal_1', 'ekbo_2', 'wangwei_4'),
    '1:0 2:1 3:?',
  ],
  [
    'a path into a download',
    ['id,name,path\nw1,Wei Wang,wangwei_37_9000_lab.zip\nw2,Wei Wang,'],
    canvas('wangwei_37'),
    'w1:0 w2:-',
  ],
  [
    'accents, letter case and zeros',
    ['id\njörg\nalee\n12345'],
    ['jörg'.normalize('NFD'), 'ALee', '0012345'],
    'jörg:0 alee:1 12345:2',
  ],
  [
    'the ids that version 0.1.0 gave to namesakes',
    ['id\nwangwei_36\nwangwei_37'],
    canvas('wangwei_37'),
    'wangwei_36:- wangwei_37:0',
  ],
  ['a number that everybody has', ['id\nann\nbob\n3'], canvas('ann_3', 'bob_3'), 'ann:0 bob:1 3:-'],
  ['ids that differ only in zeros', ['id\n007\n7'], ['7'], '007:- 7:0'],
  ['two folders of one student', ['id\nalee\nbo'], ['alee', 'ALee', 'bo'], 'alee:? bo:2'],
  ['a group in Canvas', ['canvas_id,group\n1,Group 3\n2,Group 3\n3,Group 4'], canvas('group3_1'), '1:0 2:0 3:-'],
  ['a list of groups that is out of date', ['canvas_id,group\n1,Group 4\n2,Group 3'], canvas('group3_1'), '1:? 2:?'],
  ['a tutorial group shares nothing', ['id,name,group\n1,Al Ek,T1\n2,Bo Ek,T1'], canvas('ekal_1'), '1:0 2:-'],
  [
    'a group in Moodle with a participant’s number',
    [WORKSHEET, 'ID number,group\n70,Owls'],
    moodle('Owls_70'),
    '70:0 81:-',
  ],
  ['NUMBER_NAME', [NUMBERS], ['2026001_张三', '2026002_张三', '2026003_Ann_Lee'], ALL],
  ['NAME-NUMBER', [NUMBERS], ['张三-2026001', '张三-2026002', 'Lee, Ann-2026003'], ALL],
  ['numbers and names in any form', [NUMBERS], ['2026001张三', '实验1+2026002+张三', 'lab2 AnnLee 2026003 (1)'], ALL],
  ['a roster without names', ['学号\n2026001\n2026002\n2026003'], ['2026001_张三', '李四_2026002', '2026003'], ALL],
  ['short numbers with names', ['id,name\n1,张三\n2,李四'], ['1_张三_lab2', '2_李四_lab2'], '1:0 2:1'],
  ['one student’s number with another’s name', [NUMBERS], ['2026001_Ann Lee'], '2026001:? 2026002:- 2026003:?'],
  ['the numbers of two students', [NUMBERS], ['2026001_张三_2026003'], '2026001:? 2026002:- 2026003:?'],
  [
    'an account with another’s number',
    ['id,github_username\n2026001,al\n2026002,x2026001'],
    ['lab-x2026001'],
    '2026001:- 2026002:0',
  ],
  ['the same without a list of groups', [WORKSHEET], moodle('Owls_70'), '70:- 81:?'],
  ['a group in front of the name', [ID_NUMBERS], moodle('DS-TUT-01-Ann Lee_66'), '70:0 81:-'],
  ['a double first name is no group', [ID_NUMBERS], moodle('Mary-Ann Lee_66'), '70:- 81:-'],
  [
    'two attempts in Blackboard',
    [],
    ['Lab_al_attempt_2026-10-01-20-00-00_a.zip', 'Lab_al_attempt_2026-10-02-08-00-00_a.zip'],
    'al:1',
  ],
  [
    'an upload named like Bob’s in Moodle',
    [WORKSHEET],
    ['Ann Lee_66_assignsubmission_file_Bob Berg_70_assignsubmission_file_a.zip'],
    '70:0 81:-',
  ],
  [
    'an upload to Canvas named like one to Moodle',
    ['id\n1\n2'],
    ['ann_1_9000_bob_2_assignsubmission_file_a.zip'],
    '1:0 2:-',
  ],
])('%s', (_, tables, names, expected) => {
  expect(owners(tables, names)).toBe(expected);
});

it('rosters that contradict each other are refused', () => {
  expect(() => owners(['login,email\nal,a@x.edu\nbo,b@x.edu', 'name,login,email\nAl,al,b@x.edu'], [])).toThrow(
    'it matches al and bo',
  );
});
