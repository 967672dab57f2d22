import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { GoLibrary } from '../../../../src/languages/go/release/patches/go-library.ts';
import { PATCHES } from '../../../../src/languages/go/release/patches/patches.ts';
import { NETWORK_PATCHES, TEST_PATCHES } from '../../../../src/languages/go/release/patches/test-patches.ts';
import {
  howToGetGo,
  isLater,
  isTested,
  isTooOld,
  NEWEST_GO,
  releaseOf,
} from '../../../../src/languages/go/release/versions.ts';
import { folderWith } from '../../../cli/labs.ts';

it.each([
  ['go1.27.5', '1.27.5', true],
  ['go1.27.3 X:nodwarf5', '1.27.3', true],
  ['go1.27rc2-X:nodwarf5', '1.27rc2', true],
  ['go1.27.1 (Red Hat 1.27.1-1.el10)', '1.27.1', true],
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

it('every Go before 1.27 is too old', () => {
  const versions = ['go1.20', 'go1.26.8', '1.27rc1', 'go1.27.0', 'go1.28.1', 'devel +8a3c5f1'];
  expect(versions.filter(isTooOld)).toEqual(['go1.20', 'go1.26.8']);
});

it('the advice has a command if the installed Go can switch to another release', () => {
  for (const version of ['1.21.0', '1.26.8', '1.99.0'])
    expect(howToGetGo(version)).toContain(`go env -w GOTOOLCHAIN=go${NEWEST_GO}`);
  expect(howToGetGo(NEWEST_GO)).toBe(`labs works with Go 1.27: install Go ${NEWEST_GO} again from https://go.dev/dl`);
  expect(howToGetGo('1.19.8')).toBe(`labs works with Go 1.27: install Go ${NEWEST_GO} from https://go.dev/dl`);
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
  const rows = readFileSync(packagePath('src/languages/go/build/README.md'), 'utf8').matchAll(/^\| `([a-z-]+)` \|/gm);
  expect([...rows].map(([, name]) => name)).toEqual([
    ...new Set([...PATCHES, ...TEST_PATCHES, ...NETWORK_PATCHES].map(({ name }) => name)),
  ]);
  expect(readFileSync(packagePath('action.yml'), 'utf8')).toContain(`default: '${NEWEST_GO}'`);
});
