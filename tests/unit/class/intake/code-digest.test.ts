import { expect, test } from 'vitest';
import { codeDigest } from '../../../../src/class/intake/code-digest.ts';
import { labsOfSpec } from '../../../../src/class/record/units.ts';
import { folderWith } from '../../../cli/labs.ts';
import { SPEC } from '../grades/small-class.ts';

type Texts = Record<string, string>;

const SCRIPTS = {
  'raft.ts': "import 'labs/raft';\nexport { makeRaft } from './raft/server.js';\n",
  'raft/server.ts': "import times from '../times.json';\nimport { log } from './log';\n",
  'raft/log/index.ts': 'export const log = [];\n',
  'times.json': '1',
};
const ALIASED = { 'raft.ts': "export { makeRaft } from '@/server';", 'server.ts': '' };
const GO = { 'src/raft/raft.go': 'package raft\nimport "6.824/logs"\n', 'src/logs/logs.go': 'package logs\n' };

test.each<[string, boolean, Texts, Texts]>([
  ['a README', true, SCRIPTS, { 'README.md': '# Mine' }],
  ['a package.json', true, SCRIPTS, { 'package.json': '{}' }],
  ['other line ends', true, SCRIPTS, { 'raft/server.ts': SCRIPTS['raft/server.ts'].replaceAll('\n', '\r\n') }],
  ['a module that nothing imports', true, SCRIPTS, { 'kvsrv.ts': 'export {};' }],
  ['another imported module', false, SCRIPTS, { 'raft/log/index.ts': '' }],
  ['other imported data', false, SCRIPTS, { 'times.json': '2' }],
  ['another module behind an alias', false, ALIASED, { 'server.ts': '1' }],
  ['a test in Go', true, GO, { 'src/raft/my_test.go': 'package raft' }],
  ['another lab in Go', true, GO, { 'src/mr/worker.go': 'package mr' }],
  ['another file in the package', false, GO, { 'src/raft/vote.go': 'package raft' }],
  ['another imported package', false, GO, { 'src/logs/logs.go': 'package logs // 2' }],
])('a submission with %s has the same code: %s', (_, isSame, files, changes) => {
  const [before, after] = [files, { ...files, ...changes }].map((each) =>
    codeDigest(folderWith(each), labsOfSpec(SPEC), SPEC),
  );
  expect([typeof before, before === after]).toEqual(['string', isSame]);
});
