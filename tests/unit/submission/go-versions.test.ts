import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { NETWORK_PATCHES, TEST_PATCHES } from '../../../src/submission/go/go-test/test-patches.ts';
import { GoLibrary } from '../../../src/submission/go/patches/go-library.ts';
import { PATCHES } from '../../../src/submission/go/patches/patches.ts';
import { howToGetGo, isLater, isTested, NEWEST_GO, releaseOf } from '../../../src/submission/go/toolchain.ts';
import { folderWith } from '../../cli/labs.ts';

it.each([
  ['go1.26.8', '1.26.8', true],
  ['go1.20', '1.20', true],
  ['go1.25.3 X:nodwarf5', '1.25.3', true],
  ['go1.26rc2-X:nodwarf5', '1.26rc2', true],
  ['go1.21.9 (Red Hat 1.21.9-1.el9_4)', '1.21.9', true],
  ['devel go1.99-8a3c5f1 Tue Dec 1 2026', '1.99', false],
  ['devel +8a3c5f1', 'devel +8a3c5f1', false],
])('%j is the release %s', (version, release, tested) => {
  expect([releaseOf(version), isTested(version)]).toEqual([release, tested]);
});

it('versions have the order that Go gives them', () => {
  const versions = ['1.9', '1.26', '1.26beta1', '1.26rc1', '1.26rc2', '1.26.0', '1.26.9', '1.26.10', '1.27'];
  for (const [i, a] of versions.entries())
    for (const [j, b] of versions.entries()) expect(isLater(a, b), `${a}, ${b}`).toBe(i > j);
});

it('the advice names another release than the installed one, and a command if that Go can switch', () => {
  expect(howToGetGo('1.99.0')).toContain(`go env -w GOTOOLCHAIN=go${NEWEST_GO}`);
  expect(howToGetGo(NEWEST_GO)).not.toContain(NEWEST_GO);
  expect(howToGetGo('1.19.8')).not.toContain('GOTOOLCHAIN');
});

it('a patch finds a function whatever its variables are called, and names one that is gone', () => {
  const source = 'package a\n\nfunc (lock *Mutex) Move(old, new string, b []byte) (int, error) {\n}\n';
  const library = new GoLibrary({ root: folderWith({ 'src/a.go': source }) });
  library.prepend('a.go', 'Mutex.Move', 'hook($this,$all)');
  expect(library.read('a.go')).toContain('(int, error) {\nhook(lock,old,new,b)\n}');
  expect(() => library.prepend('a.go', 'Move', '')).toThrow('its a.go has no function Move');
  expect(() => library.append('b.go', 'var x int')).toThrow('its b.go');
});

it('the README of the Go build lists every patch, and the action pins the newest Go', () => {
  const rows = readFileSync(packagePath('src/submission/go/README.md'), 'utf8').matchAll(/^\| `([a-z-]+)` \|/gm);
  expect([...rows].map(([, name]) => name)).toEqual([
    ...new Set([...PATCHES, ...TEST_PATCHES, ...NETWORK_PATCHES].map(({ name }) => name)),
  ]);
  expect(readFileSync(packagePath('action.yml'), 'utf8')).toContain(`default: '${NEWEST_GO}'`);
});
