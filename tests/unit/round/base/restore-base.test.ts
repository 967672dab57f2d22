import { execSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { changeFiles } from '../../../../bench/change-files.mjs';
import { lendPackages } from '../../../../src/round/base/lend-packages.ts';
import { readBase } from '../../../../src/round/base/read-base.ts';
import { inFolder } from '../../../../src/round/in-folder.ts';
import { folderWith } from '../../../cli/labs.ts';
import { CODE, config, HASH, judgedWith, linked, POINTER } from '../../../pull-requests/gaps.ts';
import { commit, git } from '../../../pull-requests/repository.ts';

const FILE = 'part/rule.ts';
const STORED = `.git/lfs/objects/${HASH.slice(0, 2)}/${HASH.slice(2, 4)}/${HASH}`;

const baseOf = (cwd, ref = 'HEAD^') => inFolder(cwd, () => readBase(ref));
const textIn = ({ tree, repository }, name = FILE) => readFileSync(tree.pathOf(join(repository, name)), 'utf8');

function cloneOf(origin, ...options) {
  const cwd = folderWith({});
  git(origin, 'config', 'uploadpack.allowFilter', 'true');
  git(cwd, 'clone', '--no-local', ...options, origin, '.');
  return cwd;
}

/** A repository with another one at a path. The address is relative, as it often is. */
function withSubmodule(inner = commit(folderWith({ 'rule.ts': 'base' })), path = 'part') {
  const cwd = commit(folderWith({}));
  git(cwd, 'submodule', 'add', `../${basename(inner)}`, path);
  git(cwd, 'submodule', 'update', '--init', '--recursive');
  return commit(cwd);
}

const after = (cwd, ...commands) => {
  for (const command of commands) git(cwd, ...command.split(' '));
  return commit(cwd);
};
const removed = (cwd = withSubmodule()) => after(cwd, 'rm part');
const nested = () => withSubmodule(withSubmodule(undefined, 'inner'));
const edited = () => commit(commit(folderWith({ [FILE]: 'base' })), { [FILE]: 'change' });
const inLfs = (changes) => commit(commit(folderWith({ [FILE]: POINTER })), changes);

describe('a part of the base', () => {
  it.each([
    ['a removed submodule', removed],
    ['a moved submodule', () => after(withSubmodule(), 'mv part other')],
    ['a submodule that is no longer checked out', () => after(withSubmodule(), 'submodule deinit part')],
    ['a submodule that a folder replaces', () => commit(removed(), { [FILE]: 'change' }), FILE, 'HEAD~2'],
    ['a removed submodule with another in it', () => removed(nested()), 'part/inner/rule.ts'],
    ['a file in the store of Git LFS', () => inLfs({ [STORED]: 'base' })],
    ['a file in Git LFS that the checkout has', () => inLfs({ [FILE]: 'base' })],
    ['a file that a partial clone can fetch', () => cloneOf(edited(), '--filter=blob:none')],
    [
      'a file outside a sparse checkout',
      () => after(edited(), 'sparse-checkout set --sparse-index other'),
      FILE,
      'HEAD~2',
    ],
    [
      'a file with export-ignore',
      () => commit(commit(folderWith({ [FILE]: 'base', '.gitattributes': '* export-ignore' }))),
    ],
    [
      'a removed link that leaves the repository',
      () => {
        const cwd = linked(join(folderWith({ 'staff/rule.ts': 'base' }), 'clone'), 'part', '../staff');
        return after(commit(cwd), 'rm part');
      },
    ],
    [
      'a link to a folder that git does not track',
      () => commit(commit(linked(folderWith({ 'staff/rule.ts': 'base', '.gitignore': 'staff' }), 'part', 'staff'))),
    ],
    [
      'an absolute link into the checkout',
      () => {
        const cwd = folderWith({ 'real/rule.ts': 'base' });
        return commit(commit(linked(cwd, 'part', join(cwd, 'real'))), { 'real/rule.ts': 'change' });
      },
    ],
  ])('is restored if it is %s', async (_, create, name = FILE, ref = 'HEAD^') => {
    const base = await baseOf(create(), ref);
    expect([base.gaps, textIn(base, name)]).toEqual([[], 'base']);
  });

  const offline = (filter) => () => {
    const cwd = cloneOf(edited(), `--filter=${filter}`);
    git(cwd, 'config', 'protocol.file.allow', 'never');
    return cwd;
  };

  it.each([
    ['a removed submodule', () => cloneOf(removed())],
    ['a submodule that was never initialised', () => cloneOf(commit(withSubmodule()))],
    [
      'an older commit of a shallow submodule',
      () => {
        const inner = commit(folderWith({ 'rule.ts': 'base' }));
        const origin = withSubmodule(inner);
        commit(inner, { 'rule.ts': 'change' });
        const cwd = cloneOf(after(origin, 'submodule update --remote'));
        git(cwd, 'clone', '--no-local', '--depth', '1', inner, 'part');
        return cwd;
      },
    ],
    ['a submodule of a removed submodule', () => cloneOf(removed(nested())), 'part/inner/rule.ts'],
    ['a file that a partial clone cannot fetch', offline('blob:none')],
    ['a folder that a partial clone cannot fetch', offline('tree:0')],
  ])('is a gap, until the printed commands have fetched it, if it is %s', async (_, create, name = FILE) => {
    const cwd = create();
    let base = await baseOf(cwd);
    expect(base.gaps).toHaveLength(1);
    for (let round = 0; round < 2 && base.gaps.length > 0; round++) {
      const env = { ...process.env, GIT_ALLOW_PROTOCOL: 'file' };
      execSync(`${/`(.*)`/.exec(base.gaps[0].remedy)?.[1]}`, { cwd, env, stdio: 'pipe' });
      base = await baseOf(cwd);
    }
    expect([base.gaps, textIn(base, name)]).toEqual([[], 'base']);
  });

  it.each([
    ['a file in Git LFS', () => inLfs({ [FILE]: 'change' }), FILE, 'git lfs fetch origin'],
    ['a link to nothing outside', () => commit(commit(linked(folderWith({}), 'part', '../absent'))), 'part', 'absent'],
    [
      'a file whose object is lost',
      () => {
        const cwd = edited();
        rmSync(join(cwd, '.git/objects', git(cwd, 'rev-parse', `HEAD^:${FILE}`).replace(/../, '$&/')));
        return cwd;
      },
      FILE,
      '--refetch',
    ],
    [
      'a file whose filter fails',
      () => {
        const cwd = commit(commit(folderWith({ [FILE]: 'base', other: '', '.gitattributes': '*.ts filter=locked' })));
        for (const setting of ['smudge false', 'required true'])
          git(cwd, 'config', ...`filter.locked.${setting}`.split(' '));
        return cwd;
      },
      FILE,
      'the cause that git names',
    ],
  ])('is a gap, and is left out, if it is %s', async (_, create, name, remedy) => {
    const { gaps, repository, tree } = await baseOf(create());
    expect(gaps).toMatchObject([{ path: join(repository, name), remedy: expect.stringContaining(remedy) }]);
    expect(existsSync(tree.pathOf(gaps[0].path))).toBe(false);
  });

  it('is not taken from the change if it is a link whose target only the change has', async () => {
    const cwd = commit(commit(linked(folderWith({}), 'part', 'real')), { 'real/rule.ts': 'change' });
    expect(existsSync((await baseOf(cwd)).tree.pathOf(join(cwd, FILE)))).toBe(false);
  });

  it('is fetched without the token in the clone’s address', async () => {
    const cwd = cloneOf(removed());
    git(cwd, 'remote', 'set-url', 'origin', 'https://job:secret@example.com/course/labs.git');
    expect((await baseOf(cwd)).gaps[0].remedy).toContain("git fetch 'https://example.com/course/labs-test-");
  });
});

it('an unknown base is to be fetched only if the repository has a remote', async () => {
  await expect(baseOf(edited(), 'trunk')).rejects.toHaveProperty('hint', expect.stringContaining('`git branch`'));
  await expect(baseOf(cloneOf(edited()), 'trunk')).rejects.toHaveProperty('hint', expect.stringContaining('git fetch'));
});

describe('a gap', () => {
  const NAMED = { ...CODE, ...config({ scenarios: [{ file: 'staff/a.scenario.ts', points: 1 }] }) };

  it.each([
    ['scenarios', { ...CODE, ...config() }, { submodule: 'scenarios' }],
    ['the scenarios that the config names', NAMED, { submodule: 'staff' }],
    ['these scenarios behind a link', NAMED, { submodule: 'vendor', link: 'staff' }],
    ['the folder of the code', config({ submission: 'code' }), { submodule: 'code' }],
    ['all of the code', config(), { submodule: '6.5840' }],
    ['code, if there is no config', CODE, { submodule: 'lib' }],
    ['the config', { ...CODE, 'grading.config.json': POINTER }, {}],
    ['one scenario', { ...CODE, ...config(), 'a.scenario.ts': POINTER }, {}],
  ])('stops the command if it may hold %s', async (_, files, gap) => {
    await expect(judgedWith(files, gap)).rejects.toMatchObject({
      code: 'no-base',
      hint: expect.stringMatching(/^fetch it: `git /),
    });
  });

  it.each([
    ['a submodule in which no rule can lie', { ...CODE, ...config() }, { submodule: 'docs/theme' }],
    ['data that no rule reads', { ...CODE, ...config(), 'data/large.json': POINTER }, {}],
    ['a picture, even without a config', { ...CODE, 'figure.png': POINTER }, {}],
    ['a link to nothing, even without a config', CODE, { link: 'result' }],
    [
      'a link to nothing beside a broken scenario',
      { ...CODE, ...config(), 'a.scenario.ts': "import 'labs/scenario'; (" },
      { link: 'result' },
    ],
  ])('is ignored if it is %s', async (_, files, gap) => {
    expect((await judgedWith(files, gap)).required).toContain('2A/initial-election');
  });
});

describe('the packages that the base is lent', () => {
  const manifest = (name, dependencies = {}) => JSON.stringify({ name, dependencies });
  const STORE = 'node_modules/store/index.js';
  const installedCopy = (cwd) => {
    changeFiles(cwd, { 'node_modules/.pnpm/store/node_modules/store/index.js': 'change' });
    linked(cwd, 'node_modules/store', '.pnpm/store/node_modules/store');
  };
  const moved = (cwd) => git(cwd, 'mv', 'packages/store', 'store');

  it.each([
    ['a link', 'workspace:*', (cwd) => linked(cwd, 'node_modules/store', '../packages/store')],
    ['an absolute link', '*', (cwd) => linked(cwd, 'node_modules/store', join(cwd, 'packages/store'))],
    ['a link to its new place', '*', (cwd) => [moved(cwd), linked(cwd, 'node_modules/store', '../store')]],
    ['a copy', 'file:packages/store', (cwd) => changeFiles(cwd, { [STORE]: 'change' })],
    ['a copy in pnpm’s store', 'workspace:*', installedCopy],
  ])('have its own version of a package that is installed as %s', async (_, range, install) => {
    const cwd = commit(
      folderWith({
        'package.json': manifest('top', { store: range }),
        'packages/store/package.json': manifest('store', { tiny: '1' }),
        'packages/store/index.js': 'base',
      }),
    );
    changeFiles(cwd, { 'packages/store/index.js': 'change', 'packages/store/node_modules/tiny/index.js': 'tiny' });
    install(cwd);
    const base = await baseOf(cwd, 'HEAD');
    lendPackages(base, base.repository);
    expect([textIn(base, STORE), textIn(base, 'packages/store/node_modules/tiny/index.js')]).toEqual(['base', 'tiny']);
    expect(readFileSync(join(cwd, STORE), 'utf8')).toBe('change');
  });
});
