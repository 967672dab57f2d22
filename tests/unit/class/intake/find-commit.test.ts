import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { GitStore } from '../../../../src/class/intake/git/git-store.ts';
import { readUpload } from '../../../../src/class/intake/read-upload.ts';
import { layoutOf } from '../../../../src/class/intake/student-files.ts';
import type { Commit } from '../../../../src/class/record/journal-record.ts';
import { SIGNS, signsFor } from '../../../../src/languages/find-submission.ts';
import { folderWith } from '../../../cli/labs.ts';
import { commit, git } from '../../../clones.ts';
import { writeFiles } from '../../../hand-ins.ts';

const [FIRST, SECOND] = ['2026-10-01T12:00:00Z', '2026-10-04T12:00:00Z'];
const CODE = "import './log'; export function makeRaft() {}\n";

async function commitOf(path: string, isFromGitHub = false): Promise<Commit | undefined> {
  return (await readUpload({ path, signs: SIGNS, isFromGitHub }, join(folderWith({}), 'scratch'))).commit;
}

function made(clone: string, words: readonly string[]): { path: string } {
  git(clone, words);
  return { path: join(clone, '../other') };
}

function moved(clone: string): { path: string } {
  const path = join(clone, '../moved');
  renameSync(made(clone, ['worktree', 'add', '../other']).path, path);
  return { path };
}

function separate(clone: string): { path: string } {
  return made(clone, ['clone', '--separate-git-dir', '../store', '.', '../other']);
}

function packed(clone: string): { path: string } {
  execFileSync('tar', ['-cf', 'a.tar', 'clone'], { cwd: join(clone, '..') });
  return { path: join(clone, '../a.tar') };
}

function copyOf(clone: string, files: Record<string, string>): string {
  return writeFiles(join(clone, '../copy'), { 'raft.ts': `${CODE}// 2\n`, ...files });
}

/** Each case changes a clone with two commits, and may return another path to read. */
test.each<[string, (clone: string) => unknown, string]>([
  ['a branch', () => {}, 'second dated'],
  ['a detached HEAD', (clone) => git(clone, ['checkout', 'HEAD~']), 'first dated'],
  ['a branch with a slash', (clone) => git(clone, ['checkout', '-b', 'a/b', 'HEAD~']), 'first dated'],
  ['packed refs and objects', (clone) => git(clone, ['gc']), 'second dated'],
  [
    'a branch that has moved since it was packed',
    (clone) => [git(clone, ['gc']), git(clone, ['reset', '--hard', 'HEAD~'])],
    'first dated',
  ],
  ['a changed file', (clone) => void writeFiles(clone, { 'raft.ts': `${CODE}// 3\n` }), 'second dated changed'],
  ['a new source file', (clone) => void writeFiles(clone, { 'log.ts': 'export {};' }), 'second dated changed'],
  ['a file of another commit', (clone) => git(clone, ['checkout', 'HEAD~', '--', '.']), 'second dated changed'],
  [
    'the line ends of Windows',
    (clone) => void writeFiles(clone, { 'raft.ts': `${CODE}// 2\n`.replaceAll('\n', '\r\n') }),
    'second dated',
  ],
  [
    'output beside the code',
    (clone) => void writeFiles(clone, { 'result.json': '{}', 'out/a.js': '1' }),
    'second dated',
  ],
  ['a branch without a commit', (clone) => git(clone, ['checkout', '--orphan', 'new']), 'unreadable'],
  [
    'a HEAD that leads outside',
    (clone) => void writeFiles(clone, { '.git/HEAD': 'ref: refs/../ORIG_HEAD' }),
    'unreadable',
  ],
  [
    'a HEAD that leads to itself',
    (clone) => void writeFiles(clone, { '.git/refs/heads/main': 'ref: refs/heads/main' }),
    'unreadable',
  ],
  ['lost objects', (clone) => rmSync(join(clone, '.git/objects'), { recursive: true }), 'unreadable'],
  [
    'another commit under the name of the first',
    (clone) => {
      const [first = '', second = ''] = git(clone, ['rev-parse', 'HEAD~', 'HEAD']).split('\n');
      const fileOf = (hash: string) => join(clone, '.git/objects', hash.slice(0, 2), hash.slice(2));
      renameSync(fileOf(second), fileOf(first));
      writeFileSync(join(clone, '.git/HEAD'), first);
    },
    'unreadable',
  ],
  ['a new JavaScript file', (clone) => void writeFiles(clone, { 'log.js': '1' }), 'second dated changed'],
  ['compiled output that nothing imports', (clone) => void writeFiles(clone, { 'raft.js': '1' }), 'second dated'],
  ['new settings', (clone) => void writeFiles(clone, { 'tsconfig.json': '{}' }), 'second dated changed'],
  ['a worktree', (clone) => made(clone, ['worktree', 'add', '-b', 'due', '../other', 'HEAD~']), 'first dated'],
  ['a moved worktree', moved, 'second dated'],
  [
    'a moved worktree that is repaired',
    (clone) => [moved(clone), git(join(clone, '../moved'), ['worktree', 'repair'])][0],
    'second dated',
  ],
  ['a separate repository', separate, 'second dated'],
  [
    'a link to the repository',
    (clone) => [renameSync(join(clone, '.git'), join(clone, '../store')), symlinkSync('../store', join(clone, '.git'))],
    'second dated',
  ],
  [
    'a clone beside another folder',
    (clone) => ({ path: writeFiles(join(clone, '..'), { 'report/a.md': '' }) }),
    'second dated',
  ],
  [
    'the clone of a library beside the code',
    (clone) => ({ path: writeFiles(join(clone, '..'), { 'raft.ts': CODE, 'report/a.md': '' }) }),
    'none',
  ],
  ['a new file that nothing imports', (clone) => void writeFiles(clone, { 'plot.ts': '1' }), 'second dated'],
  [
    'a separate repository with core.worktree',
    (clone) => {
      const { path } = separate(clone);
      git(path, ['config', 'core.worktree', path]);
      return { path };
    },
    'second dated',
  ],
  ['a shared clone', (clone) => made(clone, ['clone', '--shared', '.', '../other']), 'second dated'],
  ['a shallow clone', (clone) => made(clone, ['clone', '--depth=1', `file://${clone}`, '../other']), 'second dated'],
  ['no .git', (clone) => rmSync(join(clone, '.git'), { recursive: true }), 'none'],
  ['a folder around the clone', (clone) => ({ path: join(clone, '..') }), 'second dated'],
  ...['zip', 'tar.gz'].map((format): [string, (clone: string) => unknown, string] => [
    `the ${format} of git archive`,
    (clone) => {
      git(clone, ['archive', '--prefix=code/', '-o', `../a.${format}`, 'HEAD~']);
      return { path: join(clone, `../a.${format}`), isFromGitHub: true };
    },
    'first dated',
  ]),
  [
    'an archive whose comment a student may have written',
    (clone) => [git(clone, ['archive', '-o', '../a.zip', 'HEAD~']), { path: join(clone, '../a.zip') }][1],
    'none',
  ],
  [
    'a .git that points to another clone',
    (clone) => ({ path: copyOf(clone, { '.git': `gitdir: ${clone}/.git` }) }),
    'unreadable foreign',
  ],
  [
    'a .git that points to another worktree',
    (clone) => {
      const { path } = made(clone, ['worktree', 'add', '../other']);
      return { path: copyOf(clone, { '.git': readFileSync(join(path, '.git'), 'utf8') }) };
    },
    'unreadable foreign',
  ],
  [
    'a .git that takes its branches from another clone',
    (clone) => ({ path: copyOf(clone, { '.git/HEAD': 'ref: refs/heads/main', '.git/commondir': `${clone}/.git` }) }),
    'unreadable foreign',
  ],
  [
    'a submodule of the staff’s repository',
    (clone) => {
      const staff = join(clone, '../staff');
      commit(staff, { 'README.md': '' });
      git(staff, ['-c', 'protocol.file.allow=always', 'submodule', 'add', '../clone', 'ann']);
      return { path: join(staff, 'ann') };
    },
    'second dated',
  ],
  ['an archive of the clone', (clone) => packed(clone), 'second dated'],
  ['an archive of a packed clone', (clone) => [git(clone, ['gc']), packed(clone)][1], 'second dated'],
  ['an archive of a changed clone', (clone) => packed(writeFiles(clone, { 'raft.ts': CODE })), 'second dated changed'],
  [
    'a folder that is named after a commit',
    (clone) => {
      const path = join(clone, `../org-lab-ann-${git(clone, ['rev-parse', 'HEAD'])}`);
      rmSync(join(clone, '.git'), { recursive: true });
      renameSync(clone, path);
      return { path };
    },
    'none',
  ],
])('the commit is read with %s', async (_, change, expected) => {
  const clone = join(folderWith({}), 'clone');
  const first = commit(clone, { 'raft.ts': CODE }, FIRST);
  const second = commit(clone, { 'raft.ts': `${CODE}// 2\n` }, SECOND);
  const { path = clone, isFromGitHub } = Object(change(clone)) as { path?: string; isFromGitHub?: boolean };
  const [which = '', ...facts] = expected.split(' ');
  expect(await commitOf(path, isFromGitHub)).toEqual(
    which === 'none'
      ? undefined
      : {
          hash: { first, second }[which] ?? '',
          ...(facts.includes('dated') && { timeMs: Date.parse(which === 'first' ? FIRST : SECOND) }),
          ...(facts.includes('foreign') && { isForeign: true }),
          ...(facts.includes('changed') && { isChanged: true }),
        },
  );
});

test.each<[string, Record<string, string>, boolean]>([
  ['a README', { 'README.md': '# Mine' }, true],
  ['the files of the platform', { '.github/workflows/grade.yml': 'on: push', '.classroom50.yaml': 'a: 1' }, true],
  ['a source file', { 'raft.ts': `${CODE}// 2\n` }, false],
  ['a source file in a new folder', { 'log/index.ts': '' }, false],
  ['an imported file', { 'times.json': '2' }, false],
  ['an embedded file', { 'data/a.txt': '2' }, false],
  ['the settings', { 'package.json': '{}' }, false],
])('a commit of %s keeps the code of its parent only if no build reads it', async (_, files, isSame) => {
  const clone = join(folderWith({}), 'clone');
  const code = {
    'raft.ts': `import './a.ts'; ${CODE}`,
    'a.ts': "import './times.json';",
    'times.json': '1',
    'a.go': '//go:embed data\n',
  };
  const first = commit(clone, code, FIRST);
  commit(clone, files, SECOND);
  expect((await commitOf(clone))?.sameCode).toEqual(isSame ? [{ hash: first, timeMs: Date.parse(FIRST) }] : undefined);
});

const TEMPLATE = (name: string) => readFileSync(packagePath('templates', 'workspace', name), 'utf8');
const WORKSPACE = {
  'box.ts': "import type { Env } from 'labs/box';\nimport { a } from './steps.js';",
  'steps.ts': "import 'labs/lab';",
  'raft.ts': CODE,
  'box/lab.ts': '',
  'box/stubs/box.ts': '',
  'tsconfig.json': TEMPLATE('tsconfig.json').replace('"./types/labs/*"', '$&, "./*/lab.ts"'),
  'package.json': '{ "devDependencies": { "labs-6824": "1" } }',
  'types/labs/package.json': '{ "exports": { "./*": { "types": "./*.d.ts", "default": "./*.sdk.js" } } }',
  'grading.config.json': '{ "labs": ["box"] }',
};
const HANDOUT = {
  'src/go.mod': 'module 6.824',
  'src/raft/raft.go': 'package raft\nimport "6.824/util"',
  'src/raft/config.go': 'package raft',
  'src/util/util.go': 'package util',
  'src/kvraft/server.go': 'package kvraft',
  'src/labrpc/labrpc.go': 'package labrpc',
};
const staffFiles = new Map(Object.entries(HANDOUT).map(([path, text]) => [path, Buffer.from(text)]));
const GRADINGS = {
  box: [WORKSPACE, { signs: signsFor([{ name: 'box' }]), labs: ['box'] }],
  raft: [HANDOUT, { signs: SIGNS, labs: ['raft'] }],
  handout: [HANDOUT, { signs: SIGNS, layout: layoutOf(staffFiles, ['src/raft/*.go', '!src/raft/config.go']) }],
};

test.each<[keyof typeof GRADINGS, string, boolean, string?]>([
  ['box', 'box/lab.ts', true],
  ['box', 'box/stubs/box.ts', true],
  ['box', 'labs.test.ts', true],
  ['box', 'vitest.config.js', true],
  ['box', 'mine.scenario.ts', true],
  ['box', 'types/labs/lab.d.ts', true],
  ['box', 'raft.ts', true],
  ['box', 'grading.config.json', true, '{ "labs": ["box"], "seeds": 3 }'],
  ['box', 'package.json', true, '{ "scripts": {}, "devDependencies": { "labs-6824": "2" } }'],
  ['box', 'box.ts', false],
  ['box', 'steps.ts', false],
  ['box', 'steps.js', false],
  ['box', 'grading.config.json', false, '{ "entries": { "box": "raft.ts" } }'],
  ['box', 'package.json', false, '{ "browser": { "./steps.ts": "./raft.ts" } }'],
  ['raft', 'src/kvraft/server.go', true],
  ['raft', 'src/labrpc/labrpc.go', true],
  ['raft', 'src/main/plot.go', true],
  ['raft', 'src/raft/log.go', false],
  ['raft', 'src/util/util.go', false],
  ['handout', 'src/raft/config.go', true, 'package raft // 2'],
  ['handout', 'src/go.mod', true],
  ['handout', 'src/raft/log.go', false, 'package raft'],
])('in grading %s, a later change of %s keeps the earlier time: %s', async (name, path, isSame, text = '// 2') => {
  const [files, grading] = GRADINGS[name];
  const clone = join(folderWith({}), 'clone');
  const first = commit(clone, files, FIRST);
  const second = commit(clone, { [path]: text }, SECOND);
  expect((await readUpload({ path: clone, ...grading }, join(clone, '../scratch'))).commit).toEqual({
    hash: second,
    timeMs: Date.parse(SECOND),
    ...(isSame && { sameCode: [{ hash: first, timeMs: Date.parse(FIRST) }] }),
  });
});

test.each([
  ['a comment before its name', { 'raft.ts': "import /* a */ './\\u{73}teps.ts';" }],
  ['comments that look like settings', { 'raft.ts': '// "labs/*": [\nimport "./steps.ts";\n// ]' }],
  ['a padded path', { 'raft.ts': `import '${'./'.repeat(300)}steps.ts';` }],
  ['a computed path', { 'raft.ts': "const end = 'eps'; require('./st' + end + '.ts');" }],
  ['an alias', { 'raft.ts': "import '#a';", 'package.json': '{ "imports": { "#a": "./steps.ts" } }' }],
  ['an alias of a piece', { 'raft.ts': "import '#eps';", 'package.json': '{ "imports": { "#*": "./st*.ts" } }' }],
])('a script that is imported with %s is code', async (_, code) => {
  const clone = join(folderWith({}), 'clone');
  commit(clone, { ...code, 'steps.ts': '1' }, FIRST);
  commit(clone, { 'steps.ts': '2' }, SECOND);
  expect(await commitOf(clone)).toEqual({ hash: expect.stringMatching(/./), timeMs: Date.parse(SECOND) });
});

test('folders without code are not read, so their number does not matter', async () => {
  const clone = join(folderWith({}), 'clone');
  const first = commit(clone, { 'raft.ts': CODE }, FIRST);
  commit(clone, { 'logs/1/out.log': '1' }, SECOND);
  const tree = git(clone, ['rev-parse', 'HEAD:logs']);
  rmSync(join(clone, '.git/objects', tree.slice(0, 2), tree.slice(2)));
  expect((await commitOf(clone))?.sameCode).toEqual([{ hash: first, timeMs: Date.parse(FIRST) }]);
});

test.each([
  ['a bare name', { 'raft.ts': "import 'steps';", 'tsconfig.json': '{ "compilerOptions": { "baseUrl": "." } }' }],
  ['an escape', { 'raft.ts': "import './s\\x74eps.json';" }],
])('a file that is imported with %s is code', async (_, code) => {
  const clone = join(folderWith({}), 'clone');
  commit(clone, { ...code, 'steps.json': '1' }, FIRST);
  commit(clone, { 'steps.json': '2' }, SECOND);
  expect((await commitOf(clone))?.sameCode).toBeUndefined();
});

test.each<[string, Record<string, string>, true | undefined]>([
  ['nothing', {}, undefined],
  ['a file beside it', { 'raft.ts': `${CODE}// 2\n` }, true],
  ['a file in it', { 'log/log.ts': '// 2' }, true],
])('a clone with a submodule is compared with its commit after a change of %s', async (_, files, isChanged) => {
  const clone = join(folderWith({}), 'clone');
  commit(join(clone, '../log'), { 'log.ts': '// 1' });
  commit(clone, { 'raft.ts': CODE });
  git(clone, ['-c', 'protocol.file.allow=always', 'submodule', 'add', '../log']);
  const hash = commit(clone, {}, FIRST);
  writeFiles(clone, files);
  for (const path of [clone, packed(clone).path])
    expect(await commitOf(path)).toEqual({ hash, timeMs: Date.parse(FIRST), isChanged });
});

test('an archive in a clone is compared with the commit', async () => {
  const archiveOf = (text: string) =>
    readFileSync(packed(writeFiles(join(folderWith({}), 'clone'), { 'raft.ts': text })).path);
  const clone = join(folderWith({}), 'clone');
  commit(clone, { 'a.tar': archiveOf(CODE) });
  expect(await commitOf(clone)).toEqual({ hash: git(clone, ['rev-parse', 'HEAD']), timeMs: Date.parse(FIRST) });
  expect(await commitOf(writeFiles(clone, { 'a.tar': archiveOf(`${CODE}// 2`) }))).toMatchObject({ isChanged: true });
});

test.each([
  ['sha1', 'true'],
  ['sha256', 'false'],
])('each packed object is what Git says, with %s and deltas by offset: %s', (format, byOffset) => {
  const clone = join(folderWith({}), 'clone');
  mkdirSync(clone);
  git(clone, ['init', `--object-format=${format}`]);
  const lines = Array.from({ length: 2_000 }, (_, i) => `line ${i * i}`);
  for (let i = 1; i <= 4; i++) commit(clone, { 'a.txt': lines.with(400 * i, 'changed').join('\n') });
  git(clone, ['-c', `repack.useDeltaBaseOffset=${byOffset}`, 'repack', '-adf']);
  const blobs = [0, 1, 2, 3].map((back) => git(clone, ['rev-parse', `HEAD~${back}:a.txt`]));
  const store = new GitStore(join(clone, '.git'));
  const head = git(clone, ['rev-parse', 'HEAD']);
  for (const hash of [head, ...blobs]) {
    const content = store.object(hash, hash === head ? 'commit' : 'blob');
    expect(content.toString().trim()).toBe(git(clone, ['cat-file', '-p', hash]));
  }
});

test('HEAD is read from a reftable', () => {
  // Git 2.56 has written it, for a repository with the branches `main` and `main2`.
  const table =
    'UkVGVAEAEAAAAAAAAAAAAQAAAAAAAAADcgAAeQAjSEVBRAAPcmVmcy9oZWFkcy9tYWluAHlyZWZzL2hlYWRzL21haW4BD76Ah+JD7ZVu78WlIpU9+avp8pMPCTICD76Ah+JD7ZVu78WlIpU9+avp8pMAABwAADMAAlJFRlQBABAAAAAAAAAAAAEAAAAAAAAAAwAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAC94dCJ';
  const folder = writeFiles(folderWith({}), {
    HEAD: 'ref: refs/heads/.invalid',
    'reftable/tables.list': 'a.ref\n',
    'reftable/a.ref': Buffer.from(table, 'base64'),
  });
  expect(new GitStore(folder).head()).toBe('0fbe8087e243ed956eefc5a522953df9abe9f293');
});
