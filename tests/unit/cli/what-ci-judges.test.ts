import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { packagePath } from '../../../src/base/package-path.ts';
import { placeWorkspace } from '../../../src/class/workspaces/place-workspace.ts';
import { workflowFor } from '../../../src/class/workspaces/workflow-for.ts';
import { unrequiredPartsNote } from '../../../src/cli/ci/run-ci.ts';
import { hasOtherPackages } from '../../../src/round/base/lend-packages.ts';
import { openWorkspace } from '../../../src/round/plan/workspace.ts';
import { folderWith } from '../../cli/labs.ts';
import { plannedChange } from '../../pull-requests/planned-change.ts';
import { commit, git, requiring } from '../../pull-requests/repository.ts';

const stubOf = (name) => readFileSync(packagePath('templates', 'workspace', name), 'utf8');

it.each([
  ['stubs', { 'raft.ts': stubOf('raft.ts'), 'kvraft.ts': stubOf('kvraft.ts') }, []],
  ['elections', { 'raft.ts': `${stubOf('raft.ts')} const begun = 1;` }, []],
  ['a log', { 'raft.ts': '', 'kvraft.ts': stubOf('kvraft.ts') }, ['Part 2B is begun']],
  ['two whole labs', { 'raft.ts': 'env.persister', 'mapreduce.ts': '' }, ['Parts 1, 2B, 2C, 2D are begun']],
  ['no code', {}, []],
])('a check of 2A names the other begun parts of a workspace with %s', (_, files, beginnings) => {
  const notes = unrequiredPartsNote(openWorkspace({ cwd: folderWith(files) }), new Set(['2A/re-election']));
  expect(notes).toEqual(beginnings.map((text) => expect.stringContaining(text)));
});

it('a check says that the base has no rules for a renamed folder', async () => {
  const top = commit(
    folderWith({ 'a/raft.ts': '', 'a/grading.config.json': '{ "version": 1, "ci": { "parts": ["2A"] } }' }),
  );
  const unjudgedIn = async (name) => (await plannedChange(join(top, name), requiring(['2A']))).document.unjudged;
  expect(await unjudgedIn('a')).toBeUndefined();
  git(top, 'mv', 'a', 'b');
  expect(await unjudgedIn('b')).toEqual([expect.stringContaining('The base has no rules')]);
});

it.each([
  [
    { 'package.json': '{ "dependencies": { "a": "1" } }' },
    { 'package.json': '{ "dependencies": { "a": "2" } }' },
    true,
  ],
  [{ 'package.json': '{}' }, { 'package.json': '{ "scripts": {} }' }, false],
  [{ 'package-lock.json': '1' }, { 'package-lock.json': '2' }, true],
  [{}, { 'package-lock.json': '1' }, false],
])('from %j to %j, the packages differ: %s', (before, after, differ) => {
  const [base, repository] = [folderWith(before), folderWith(after)];
  const tree = { pathOf: (path) => path.replace(repository, base) };
  expect(hasOtherPackages({ repository, tree }, join(repository, 'labs'))).toBe(differ);
});

it('each workspace in a subfolder gets its own workflow at the top, unless git ignores it', () => {
  const top = commit(folderWith({ '.gitignore': 'scratch/' }));
  const odd = "course/it's #$& labs";
  const told = [odd, 'second', 'scratch'].map((name) =>
    placeWorkspace(folderWith({ '.github/workflows/labs.yml': '' }), join(top, name)),
  );
  expect(told[1]).toContain('Its status check is called labs-2.');
  expect(git(top, 'ls-files', '--others').split('\n')).toEqual([
    '.github/workflows/labs-2.yml',
    '.github/workflows/labs.yml',
    'scratch/.github/workflows/labs.yml',
  ]);
  const workflow = (id) => parse(readFileSync(join(top, '.github', 'workflows', `${id}.yml`), 'utf8'));
  expect(workflow('labs').jobs.labs.steps).toMatchObject([
    {},
    { 'working-directory': odd },
    { uses: `./${odd}/.labs/node_modules/labs-6824`, with: { folder: odd } },
    {},
    { with: { folder: odd } },
  ]);
  expect(workflow('labs-2')).toMatchObject({ name: 'labs-2', jobs: { 'labs-2': {} } });
  expect(workflowFor(join(top, 'second')).name).toBe('../.github/workflows/labs-2.yml');
});
