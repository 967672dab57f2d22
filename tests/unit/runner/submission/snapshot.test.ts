import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { realPath } from '../../../../src/base/paths.ts';
import { buildPaths } from '../../../../src/languages/go/build/go-command.ts';
import { watchModule } from '../../../../src/languages/go/build/module-outline.ts';
import { GO_SOURCE_RULES } from '../../../../src/languages/go/build/source-files.ts';
import { removeOlder } from '../../../../src/runner/submission/prune-cache.ts';
import { Snapshot } from '../../../../src/runner/submission/snapshot.ts';
import { folderWith } from '../../../cli/labs.ts';

const FILES = {
  'src/a/a.go': 'one',
  'src/b/b.go': '//go:embed text',
  'src/b/text': 'embedded',
  'src/log': '',
  'src/.cache/c.go': '',
  'lib/lib.go': 'beside',
};

function opened() {
  const top = join(realPath(folderWith(FILES)), 'src');
  const snapshot = new Snapshot(top, GO_SOURCE_RULES);
  /** What a build sees that reads a file just after a save. */
  const seen = (file: string, save = () => {}, undo = () => {}) => {
    const read = (path) => (existsSync(path) ? readFileSync(path, 'utf8') : 'nothing');
    const inFolder = async () => {
      save();
      const text = read(join(top, file));
      undo();
      return `${text} in the folder`;
    };
    return snapshot.use(inFolder, async ({ there }) => `${read(there(join(top, file)))} in a copy`);
  };
  return { top, snapshot, seen, write: (file, text) => writeFileSync(join(top, file), text) };
}

test('a growing log or cache, and a save that changes nothing, cost no copy', async () => {
  const { snapshot, seen, write } = opened();
  expect(snapshot.isUntouched()).toBe(true);
  write('a/a.go', 'one');
  write('.cache/c.go', 'more');
  expect(await seen('a/a.go', () => write('log', 'more'))).toBe('one in the folder');
  expect([snapshot.changes(), snapshot.isUntouched()]).toEqual([[], false]);
});

test('edited, embedded, added and deleted files are as they were, and the neighbours are in reach', async () => {
  const { top, snapshot, seen, write } = opened();
  for (const file of ['a/a.go', 'b/text', 'a/new.go']) write(file, 'later');
  rmSync(join(top, 'b/b.go'));
  const files = ['a/a.go', 'b/text', 'a/new.go', 'b/b.go'];
  expect(snapshot.changes().sort()).toEqual(files.map((file) => join(top, file)).sort());
  expect(await Promise.all([...files, '../lib/lib.go'].map((file) => seen(file)))).toEqual(
    ['one', 'embedded', 'nothing', '//go:embed text', 'beside'].map((text) => `${text} in a copy`),
  );
});

test('work is repeated if a file was away for a moment, as while Vim saves it', async () => {
  const { top, seen, write } = opened();
  const moveAway = () => renameSync(join(top, 'a/a.go'), join(top, 'a/a.go~'));
  expect(await seen('a/a.go', moveAway, () => write('a/a.go', 'one'))).toBe('one in a copy');
});

test('pruning spares the builds of another command only while it runs', () => {
  const cache = folderWith({
    'go-1': '',
    'go-2': '',
    'go-3': '',
    [`pins-${process.ppid}`]: 'go-1',
    [`pins-${2 ** 30}`]: 'go-2',
  });
  removeOlder(cache, 'go-', 0);
  expect(readdirSync(cache).filter((name) => name.startsWith('go-'))).toEqual(['go-1']);
});

test('a module does not count as left alone if a test file was away while Go listed it', () => {
  const root = folderWith({ 'a_test.go': 'package a' });
  const isUntouched = watchModule(root);
  expect(isUntouched()).toBe(true);
  renameSync(join(root, 'a_test.go'), join(root, 'a_test.go~'));
  writeFileSync(join(root, 'a_test.go'), 'package a');
  expect(isUntouched()).toBe(false);
});

test('files in C++, Fortran and object code are inputs of a build', () => {
  const Dir = folderWith({ 'a.cc': '', 'b.f90': '', 'c.syso': '' });
  const { inputs } = buildPaths([{ Dir, CXXFiles: ['a.cc'], FFiles: ['b.f90'], SysoFiles: ['c.syso'] }], {});
  expect(new Set(inputs.map((path) => basename(path)))).toEqual(new Set(readdirSync(Dir)));
});
