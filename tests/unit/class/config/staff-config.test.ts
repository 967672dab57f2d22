import { join } from 'node:path';
import { expect, test } from 'vitest';
import { staffConfig } from '../../../../src/class/config/staff-config.ts';
import { folderWith } from '../../../cli/labs.ts';

const CONFIG = 'grading.config.json';
const workspace = (folder) => ({ [`${folder}/${CONFIG}`]: '{}', [`${folder}/src/raft.ts`]: '' });
const CLASS = { ...workspace('class/ann'), ...workspace('class/bob'), ...workspace('run/code/1'), 'run/run.json': '' };
const BELOW_STAFF = { ...CLASS, [CONFIG]: '{}' };
const ECHO = "process.stdin.on('data', () => console.log('echo_ok'));";

function chosen(files, cwd, submissions) {
  const home = folderWith(files);
  const places = submissions.map((path) => join(home, path));
  try {
    return staffConfig(places, [join(home, 'run')], join(home, cwd)) === join(home, CONFIG) ? 'above' : 'nearest';
  } catch (error) {
    return error.code;
  }
}

test.each([
  ['beside the staff’s config', BELOW_STAFF, '.', ['class'], 'nearest'],
  ['in the staff’s solution', { ...CLASS, ...workspace('solution') }, 'solution', ['class'], 'untrusted-config'],
  ['beside the staff’s solution', { ...BELOW_STAFF, 'solution/raft.ts': '' }, '.', ['class'], 'nearest'],
  [
    'in a student’s folder, for another class',
    { ...CLASS, 'other/cy/raft.ts': '' },
    'class/ann',
    ['other'],
    'untrusted-config',
  ],
  ['in a student’s folder, for a stored run without another config', CLASS, 'class/ann/src', [], 'untrusted-config'],
  [
    'in a folder whose config names its code',
    { [`cy/${CONFIG}`]: '{"submission":"a/b"}', 'cy/a/b/raft.ts': '' },
    'cy',
    [],
    'untrusted-config',
  ],
  [
    'in a folder whose config names its module',
    { [`cy/${CONFIG}`]: '{"entries":{"raft":"a.ts"}}', 'cy/a.ts': '' },
    'cy',
    [],
    'untrusted-config',
  ],
  ['in a folder of programs for Maelstrom', { [CONFIG]: '{}', 'echo/main.js': ECHO }, '.', [], 'untrusted-config'],
  ['beside a class of such programs', { [CONFIG]: '{}', 'class/ann/echo.js': ECHO }, '.', [], 'nearest'],
  ['beside such a submission', { [CONFIG]: '{}', 'ann/echo.js': ECHO }, '.', ['ann'], 'nearest'],
  ['beside such a solution', { [CONFIG]: '{"solution":"mine"}', 'mine/echo.js': ECHO }, '.', [], 'nearest'],
  ['in a folder of a handout’s student files', { [CONFIG]: '{}', 'kv/store.go': '' }, '.', [], 'untrusted-config'],
  [
    'in one where these lie deeper',
    { [CONFIG]: '{"studentFiles":["a/kv/*.go"]}', 'a/kv/store.go': '' },
    '.',
    [],
    'untrusted-config',
  ],
  [
    'beside the handout',
    { [CONFIG]: '{"handout":"lab","studentFiles":["*.go"]}', 'lab/store.go': '' },
    '.',
    [],
    'nearest',
  ],
  [
    'beside the solution of its own lab',
    { [CONFIG]: '{"labs":["pb"],"submission":"pb/solution"}', 'pb/solution/pb.ts': '' },
    '.',
    [],
    'nearest',
  ],
  ['in the submission', BELOW_STAFF, 'class/ann', ['class/ann'], 'above'],
  ['in the submission’s src', BELOW_STAFF, 'class/ann/src', ['class/ann/src'], 'above'],
  ['in one submission of the class', BELOW_STAFF, 'class/ann', ['class'], 'above'],
  ['in the run folder’s copy of a submission', BELOW_STAFF, 'run/code/1', [], 'above'],
  ['in the submission, without another config', CLASS, 'class/ann', ['class/ann'], 'untrusted-config'],
  ['in another student’s folder', CLASS, 'class/ann', ['class/bob'], 'untrusted-config'],
  ['in a student’s folder, for a stored run', BELOW_STAFF, 'class/ann', [], 'untrusted-config'],
])('grading that is started %s takes no student’s config', (_, files, cwd, submissions, outcome) => {
  expect(chosen(files, cwd, submissions)).toBe(outcome);
});
