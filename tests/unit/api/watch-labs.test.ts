import { join } from 'node:path';
import { expect, test } from 'vitest';
import { watchLabs } from '../../../src/api/watch-labs.ts';
import { folderWith } from '../../cli/labs.ts';
import { commit, git } from '../../clones.ts';
import { writeFiles } from '../../hand-ins.ts';

/** What the plugin leaves to Vitest: the changed files, or `all` if every test runs. */
function chosen(root: string, changed: string | true = true, vcsProvider?: string): string[] | 'all' {
  const config = {
    root,
    changed,
    related: undefined,
    watch: false,
    forceRerunTriggers: [],
    reporters: [],
    experimental: { vcsProvider },
  };
  watchLabs().configureVitest({ vitest: { config, vite: { watcher: { prependListener() {}, unwatch() {} } } } });
  return config.changed ? config.related : 'all';
}

const PATHS = [
  'Übung1/box.ts',
  '实验三/box.ts',
  'début.ts',
  'a "b"/c.ts',
  'a\\b.ts',
  'a\tb\nc/d.ts',
  '.a/.b/.c/.d/.e/f.ts',
];

test.each(PATHS)('--changed runs all tests after a change of %j, whether staged, committed or neither', (path) => {
  const clone = join(folderWith({}), 'clone');
  const first = commit(clone, { [path]: '1' });
  expect(chosen(clone)).toEqual([]);
  writeFiles(clone, { [path]: '2' });
  expect(chosen(clone)).toBe('all');
  git(clone, ['add', '-A']);
  expect(chosen(clone)).toBe('all');
  commit(clone, {});
  expect([chosen(clone), chosen(clone, first)]).toEqual([[], 'all']);
});

test('--changed gives Vitest the true paths of other files, and runs all tests if Git cannot tell', () => {
  const clone = join(folderWith({}), 'clone');
  commit(clone, { 'Übung/box.ts': '1' });
  writeFiles(clone, { 'Übung/mine.test.ts': '', 'é.md': '' });
  expect(chosen(join(clone, 'Übung'))).toEqual([join(clone, 'Übung/mine.test.ts'), join(clone, 'é.md')]);
  expect(chosen(clone, 'no-such-branch')).toBe('all');
});

test('--changed sees a change inside a submodule', () => {
  const clone = join(folderWith({}), 'clone');
  commit(join(clone, '../log'), { 'log.ts': '1' });
  commit(clone, { 'box.ts': '1' });
  git(clone, ['-c', 'protocol.file.allow=always', 'submodule', 'add', '../log']);
  commit(clone, {});
  writeFiles(clone, { 'log/log.ts': '2' });
  expect(chosen(clone)).toBe('all');
});

test('--since-last-run runs all tests, because it knows only the files that tests import', () => {
  const clone = join(folderWith({}), 'clone');
  commit(clone, { 'box.ts': '1' });
  expect([chosen(clone), chosen(clone, true, 'mtime')]).toEqual([[], 'all']);
});
