import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { readUpload } from '../../../../src/class/intake/read-upload.ts';
import { stubsIn } from '../../../../src/class/intake/stray-code.ts';
import { findStudentFiles, layoutOf } from '../../../../src/class/intake/student-files.ts';
import { storeFiles } from '../../../../src/class/intake/submission-files.ts';
import { RAFT_ENTRY } from '../../../../src/labs/raft/entry.ts';
import { SIGNS } from '../../../../src/languages/find-submission.ts';
import { isBegunGoFile } from '../../../../src/languages/go/build/begun-files.ts';
import { unbuiltRun } from '../../../../src/runner/execution/unbuilt-run.ts';
import { reviewItemOf } from '../../../../src/runner/verdict/hand-in.ts';
import { folderWith } from '../../../cli/labs.ts';
import { type Files, writeFiles } from '../../../hand-ins.ts';

const RAFT = 'export function makeRaft() {}\n';
const STUB = readFileSync(packagePath('templates', 'workspace', 'raft.ts'), 'utf8');
const config = (settings = {}) => ({ 'grading.config.json': JSON.stringify({ version: 1, ...settings }) });
const goRaft = (body: string) =>
  `package raft\nfunc (rf *Raft) RequestVote() {\n${body}\n}\nfunc (rf *Raft) GetState() {\n}\n`;
const GO_STUB = { 'src/go.mod': 'module 6.824', 'src/raft/raft.go': goRaft('') };

/** What becomes of an upload whose Raft earns nothing: `found`, `no module`, `stub`, or the reason for a review. */
async function outcomeOf(files: Files): Promise<string> {
  const home = writeFiles(
    folderWith({}),
    Object.fromEntries(Object.entries(files).map(([path, each]) => [`up/${path}`, each])),
  );
  const read = await readUpload({ path: join(home, 'up'), signs: SIGNS }, join(home, 'scratch'));
  storeFiles(read.files, join(home, 'code'));
  const facts = stubsIn(join(home, 'code'), [RAFT_ENTRY], {});
  const item = reviewItemOf({ ...read, ...facts }, [unbuiltRun('an error')]);
  return item ?? (facts.absentLabs ? 'no module' : facts.stubs ? 'stub' : 'found');
}

test.each<[string, Files]>([
  ['below a config', { ...config({ submission: '.' }), 'src/lab1/raft.ts': RAFT }],
  ['below a config that names an absent folder', { ...config({ submission: 'old' }), 'a/b/raft.ts': RAFT }],
  ['in an archive beside a config', { ...config(), 'code.zip': { 'raft.ts': RAFT } }],
  ['deeper than the stubs in a lab’s folder', { 'raft/lab.ts': '', 'raft/stubs/raft.ts': STUB, 'a/b/c/raft.ts': RAFT }],
  ['where a config says', { ...config({ entries: { raft: 'a/mine.ts' } }), 'a/mine.ts': RAFT, 'b/raft.ts': STUB }],
  ['in Go below a config', { ...config(), 'a/src/go.mod': 'module 6.824', 'a/src/raft/raft.go': goRaft('vote()') }],
  ['beside a backup', { 'raft.ts': RAFT, 'old/raft.ts': `${RAFT}//`, 'old.rar': '' }],
  ['with a name in UTF-8', { 'raft.ts': `import './常量.js'; ${RAFT}`, '常量.ts': '' }],
])('code is found %s', async (_, files) => {
  expect(await outcomeOf(files)).toBe('found');
});

test.each<[string, Files, string]>([
  ['below another lab', { 'kvsrv.ts': '', 'lab3/raft.ts': RAFT }, 'lab3/raft.ts'],
  ['deeper than another lab', { 'a/kvsrv.ts': '', 'b/c/raft.ts': RAFT }, 'b/c/raft.ts'],
  ['deeper than a stub', { 'a/raft.ts': STUB, 'b/c/raft.ts': RAFT }, 'b/c/raft.ts'],
  ['under another name', { ...config(), 'MyRaft.ts': RAFT }, 'MyRaft.ts'],
  ['beside the place that a config names', { ...config({ entries: { raft: 'gone.ts' } }), 'raft.ts': RAFT }, 'raft.ts'],
  ['in an archive beside a stub', { 'raft.ts': STUB, 'mine.zip': { 'raft.ts': RAFT } }, 'mine.zip/raft.ts'],
  ['in an archive that cannot be opened', { 'kvsrv.ts': '', 'mine.rar': '' }, 'mine.rar'],
  ['in Go beside the handout', { ...GO_STUB, 'lab2/mine.go': goRaft('vote()') }, 'lab2/mine.go'],
  ['in Go in an archive', { ...GO_STUB, 'a.tgz': { 'raft.go': goRaft('vote()') } }, 'raft.go'],
  [
    'that imports from above',
    { 'a/b/raft.ts': `import '../log.js'; ${RAFT}`, 'a/log.ts': '' },
    'a/log.ts (outside a/b',
  ],
  [
    'whose settings lie above',
    { 'a/b/raft.ts': `import '@/log'; ${RAFT}`, 'tsconfig.json': '{}' },
    'tsconfig.json (outside',
  ],
  ['whose names were in GBK', { 'raft.ts': `import './常量.ts'; ${RAFT}`, '│ú┴┐.ts': '' }, './常量.ts (perhaps'],
  ['whose names have lost their letters', { 'raft.ts': `import './常量'; ${RAFT}`, '__.ts': '' }, './常量 (perhaps'],
])('code %s needs review', async (_, files, told) => {
  expect(await outcomeOf(files)).toContain(told);
});

test.each<[string, Files, string]>([
  ['a workspace without code', { ...config(), 'labs.test.ts': '', 'types/labs/raft.d.ts': RAFT }, 'no module'],
  ['only another lab', { 'kvraft.ts': "import { makeRaft } from './raft.ts';", 'a.zip': { 'a.log': '' } }, 'no module'],
  ['a stub beside its copy', { 'a/raft.ts': STUB, 'b/c/raft.ts': STUB, 'a.zip': { 'raft.ts': STUB } }, 'stub'],
  ['a stub in Go beside an older one', { ...GO_STUB, 'a.tgz': { 'raft.go': goRaft('// 2') } }, 'stub'],
  ['code that lacks a file', { 'raft.ts': `import './常量.ts'; ${RAFT}`, 'log.ts': '' }, 'found'],
])('%s needs no review', async (_, files, outcome) => {
  expect(await outcomeOf(files)).toBe(outcome);
});

test.each([
  ['', ['.', 'mine']],
  ['elect()', undefined],
])('with a handout whose graded Raft has the body %j, these folders are in doubt: %j', (body, handouts) => {
  const filesOf = (texts) => new Map(Object.entries(texts).map(([path, text]) => [path, Buffer.from(text)]));
  const upload = filesOf({ 'src/raft/raft.go': goRaft(body), 'mine/src/raft/raft.go': goRaft('vote()') });
  expect(findStudentFiles(upload, layoutOf(filesOf(GO_STUB), ['src/raft/*.go'])).handouts).toEqual(handouts);
});

test.each([
  ['old/mine.go', 'mylock', true],
  ['old/my-lock/server.go', 'main', true],
  ['mine/server.go', 'mine', true],
  ['raft/server.go', 'raft', true],
  ['tickets/mine.go', 'mylock', true],
  ['tickets/tickets.go', 'tickets', false],
  ['old/tickets.go', 'tickets', false],
  ['tickets/server.go', 'main', false],
])('%s of the package %s may be code of the lab my-lock: %s', (path, name, isCode) => {
  const lab = { name: 'my-lock', makers: {}, exports: ['makeServer'] };
  const source = `package ${name}\n\nfunc MakeServer(env lab.Env) *Server {}\n`;
  expect(isBegunGoFile(path, source, lab, [RAFT_ENTRY, { ...lab, name: 'tickets' }, lab])).toBe(isCode);
});

test('renamed Go code is stray, but the code of a lab that is not graded is not', () => {
  const [tickets, evens] = ['tickets', 'evens'].map((name) => ({ name, makers: {}, exports: ['makeServer'] }));
  const code = (name: string) => `package ${name}\n\nfunc MakeServer(env lab.Env) *Server {}\n`;
  const folder = folderWith({
    'go.mod': 'module course\n',
    'tickets/a.go': code('tickets'),
    'mine/a.go': code('mine'),
  });
  expect(stubsIn(folder, [evens], {}, [tickets, evens])).toEqual({
    absentLabs: ['evens'],
    strayModules: ['mine/a.go'],
  });
});
