import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { findCode } from '../../../../src/class/autograders/find-code.ts';
import { classCsv } from '../../../../src/class/grades/class-csv.ts';
import { withStubs } from '../../../../src/class/intake/class-code.ts';
import { stubsIn } from '../../../../src/class/intake/stray-code.ts';
import { RAFT_ENTRY } from '../../../../src/labs/raft/entry.ts';
import { buildSubmission } from '../../../../src/languages/typescript/build/build.ts';
import { hiddenSourceNotes } from '../../../../src/languages/typescript/build/hidden-sources.ts';
import { openWorkspace } from '../../../../src/round/plan/workspace.ts';
import { LAB_ENTRIES } from '../../../../src/runner/submission/lab-entries.ts';
import { folderWith } from '../../../cli/labs.ts';
import { writeFiles } from '../../../hand-ins.ts';
import { tsc } from '../../../tsc.ts';
import { classOf, SPEC } from '../../class/grades/small-class.ts';

const STUB = readFileSync(packagePath('templates', 'workspace', 'raft.ts'), 'utf8');
const SOLUTION = "export const makeRaft = () => 'the solution';";
const from = (path) => ({ 'raft.ts': `export { makeRaft } from '${path}';` });
const handoutIn = (top) => ({ [`${top}/src/go.mod`]: 'module 6.824', [`${top}/src/raft/raft.go`]: 'package raft' });
const workspace = (manifest, dependencies = {}) => ({
  'package.json': JSON.stringify({ workspaces: ['packages/*'], dependencies }),
  'packages/core/package.json': JSON.stringify({ name: '@me/core', version: '1.0.0', ...manifest }),
  'packages/core/src/core.ts': SOLUTION,
});

/** Builds as in a run folder whose course offers ms 2.1.2. Another package lies above that folder. */
function graded(files, entry = RAFT_ENTRY) {
  const packages = writeFiles(join(folderWith({ 'node_modules/stray/index.js': SOLUTION }), 'run'), {
    'node_modules/ms/package.json': '{ "name": "ms", "version": "2.1.2" }',
    'node_modules/ms/index.js': '',
  });
  const folder = writeFiles(join(packages, 'code'), files);
  return buildSubmission({
    folder,
    entry,
    entries: {},
    isHandedIn: true,
    substitutes: [],
    patches: [],
    grading: { packages },
  });
}

test.each([
  ['beside its stub', { 'raft.ts': STUB, 'src/raft.ts': SOLUTION }],
  ['in JavaScript, beside a reformatted stub', { 'raft.ts': STUB.replaceAll("'", '"'), 'raft.js': SOLUTION }],
  ['in Src', { 'Src/Raft.ts': SOLUTION }],
  ['with a folder in another case', { ...from('./Utils/constants'), 'utils/constants.ts': SOLUTION }],
  ['with a file in another case', { ...from('./lib/Core.js'), 'Lib/core.ts': SOLUTION }],
  ['with an index in another case', { ...from('./Lib'), 'lib/index.ts': SOLUTION }],
  [
    'with an alias in another case',
    {
      ...from('@/Lib/core'),
      'lib/core.ts': SOLUTION,
      'tsconfig.json': '{ "compilerOptions": { "paths": { "@/*": ["./*"] } } }',
    },
  ],
  [
    'with a folder called like a module of Node',
    {
      'raft.ts': `import { once } from 'events'; once(); ${SOLUTION}`,
      'Events/index.ts': 'export {};',
      'tsconfig.json': '{ "compilerOptions": { "baseUrl": "." } }',
    },
  ],
  ['in a workspace', { ...from('@me/core'), ...workspace({ main: 'src/core.ts' }) }],
  ['in a file of a workspace', { ...from('@me/core/src/core.js'), ...workspace({}, { '@me/core': '^1' }) }],
  [
    'in a workspace with exports',
    { ...from('@me/core/x'), ...workspace({ exports: { './x': './src/core.ts' } }, { '@me/core': 'workspace:*' }) },
  ],
  [
    'in a workspace called like an offered package',
    { ...from('ms'), ...workspace({ name: 'ms', main: 'src/core.ts' }) },
  ],
])('grading builds a solution %s', async (_, files) => {
  expect((await graded(files)).code).toContain('the solution');
});

test.each([
  ['a workspace that is not built', { ...from('@me/core'), ...workspace({ main: 'dist/core.js' }) }, /npm install/],
  [
    'a newer version',
    { ...from('ms'), 'package.json': '{ "dependencies": { "ms": "^2.1.3" } }' },
    /only ms 2.1.2.*ALIAS@npm:/,
  ],
  [
    'a package above the run folder',
    { ...from('stray'), 'package.json': '{ "dependencies": { "stray": "*" } }' },
    /npm install/,
  ],
])('%s needs review', async (_, files, hint) => {
  await expect(graded(files)).rejects.toMatchObject({ code: 'unoffered-package', hint: expect.stringMatching(hint) });
});

test('a package above the run folder does not exist', async () => {
  await expect(graded(from('stray'))).rejects.toThrow('Could not resolve "stray"');
});

test('neither another case nor a workspace leads out of the submission', async () => {
  for (const files of [from('../Other'), { ...from('@me/core'), ...workspace({ main: '../../../other.ts' }) }])
    await expect(graded({ ...files, '../other.ts': SOLUTION })).rejects.toThrow("outside the submission's folder");
});

test.each([
  [{ 'lab2/raft.ts': SOLUTION }, null, 'there is other code in lab2/raft.ts'],
  [{ 'backup/raft.ts': STUB, 'notes/raft.js': '' }, 0, 'the code of raft is still the stub'],
])('a stub with other files gets a review only if one may be the solution (%#)', (files, score, problem) => {
  const code = folderWith({});
  writeFiles(join(code, 'code of ann'), { 'raft.ts': STUB, ...files });
  const document = classOf(
    withStubs([{ id: 'ann', digest: 'code of ann', fate: () => 'failed' }], code, { spec: SPEC }),
  );
  expect([document.submissions[0].score, classCsv(document)]).toEqual([score, expect.stringContaining(problem)]);
});

test.each([
  [{ 'raft.ts': STUB, 'mine/raft.ts': SOLUTION }, 'inconclusive'],
  [{ 'lab/raft.ts': STUB, 'lab/mine/raft.ts': SOLUTION }, 'inconclusive'],
  [{ ...handoutIn('.'), ...handoutIn('mine') }, 'inconclusive'],
  [handoutIn('.'), 'failed'],
  [{ 'raft.ts': STUB, '.labs/raft.ts': SOLUTION }, 'failed'],
  [{ 'raft.ts': SOLUTION, 'mine/raft.ts': SOLUTION }, 'failed'],
])('an autograder gives no verdict if other code may hide the solution (%#)', async (files, status) => {
  const found = await findCode(openWorkspace({ cwd: folderWith({}), submission: folderWith(files), findCode: true }));
  const [{ run }] = found.withReview([{ plannedRun: { test: { entry: RAFT_ENTRY } }, run: { status: 'failed' } }]);
  expect(run.status).toBe(status);
});

test.each([
  ['mine/raft.ts', { stubs: ['raft'], strayModules: ['mine/raft.ts'] }],
  ['src/raft.ts', {}],
])('a stub beside %s keeps its stored facts until the code changes', (path, today) => {
  const code = folderWith({ 'same/raft.ts': STUB, [`same/${path}`]: SOLUTION });
  const ann = { id: 'ann', digest: 'same' };
  const after = (digest) => withStubs([ann], code, { spec: SPEC, before: [{ ...ann, digest, stubs: ['raft'] }] });
  expect(after('same')).toEqual([{ ...ann, stubs: ['raft'] }]);
  expect(after('other')).toEqual([{ ...ann, ...today, codeDigest: expect.any(String) }]);
});

const stubPath = ({ name }) => packagePath('templates', 'workspace', `${name}.ts`);

test.each(LAB_ENTRIES.filter((lab) => existsSync(stubPath(lab))))(
  'the compiled stub of $name is no solution',
  (lab) => {
    const { name } = lab;
    const stub = readFileSync(stubPath(lab), 'utf8');
    for (const options of ['--module esnext --target es2023', '--module commonjs --target es2020']) {
      const project = folderWith({ 'stub.ts': stub });
      expect(tsc([...options.split(' '), '--noCheck', 'stub.ts'], project)).toBe('');
      const compiled = readFileSync(join(project, 'stub.js'), 'utf8');
      const folder = folderWith({
        [`${name}.ts`]: stub,
        [`${name}.js`]: compiled,
        [`dist/${name}.js`]: compiled,
        [`begun/${name}.js`]: `${compiled} let votedFor;`,
        [`wrapper/${name}.js`]: `export { ${lab.exports} } from '../../${name}.js';`,
      });
      expect(stubsIn(folder, [lab], {})).toEqual({
        stubs: [name],
        strayModules: [`begun/${name}.js`, `wrapper/${name}.js`],
      });
    }
  },
);

test.each(['./mine.js', './mine.js?query'])('a wrong path into the SDK in %s is the student’s error', async (path) => {
  const code = `import ${JSON.stringify(packagePath('src', 'sdk', 'nope.ts'))}; ${SOLUTION}`;
  await expect(graded({ ...from(path), [path.replace('?query', '')]: code })).rejects.toThrow(
    /Could not resolve.*nope/,
  );
});

test('a file of the SDK that our glue lacks is the installation’s fault', async () => {
  const entry = { ...RAFT_ENTRY, programs: { raft: { module: 'nope', factory: 'nope' } } };
  await expect(graded({ 'raft.ts': SOLUTION }, entry)).rejects.toThrow('nope.ts is missing');
});

test('an autograder finds a module where the student’s config says', async () => {
  const submission = folderWith({ 'mine.ts': SOLUTION, 'grading.config.json': '{ "entries": { "raft": "mine.ts" } }' });
  const loaded = await openWorkspace({ cwd: folderWith({}), submission, findCode: true }).submission.load([RAFT_ENTRY]);
  expect(readFileSync(loaded.bundleFiles.raft.codePath, 'utf8')).toContain('the solution');
});

test.each(['./vote.js', './vote.ts', './vote'])(
  'an import of %s has a note only if it gets the stale file',
  async (path) => {
    const files = { ...from(path), 'vote.ts': SOLUTION, 'vote.js': "export const makeRaft = () => 'stale copy';" };
    const isStale = (await graded(files)).code.includes('stale copy');
    expect(isStale).toBe(path === './vote.js');
    expect(hiddenSourceNotes(folderWith(files))).toEqual(
      isStale ? [expect.stringContaining('imports of vote.js')] : [],
    );
  },
);
