import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { EDITION } from '../../../src/harness/variation.ts';
import { digestOf } from '../../../src/submission/cache.ts';
import {
  GO_ARCHIVES,
  GO_SOURCES,
  goSources,
  goSourcesPath,
  packArchive,
} from '../../../src/submission/go/go-sources.ts';
import { goEditionOf } from '../../../src/testkit/lab-test/edition.ts';

test('the table and the folder have the same archives', () => {
  const names = GO_ARCHIVES.map(({ until }) => basename(goSourcesPath(until)));
  expect(readdirSync(packagePath('editions')).sort()).toEqual(names.sort());
});

test('the Go code of released editions stays the same', () => {
  expect([4, 5].map((edition) => digestOf(...[...goSources(edition)].flat()))).toMatchInlineSnapshot(`
    [
      "f6ab0e001aeab7c58c78d922f5db5e5d",
      "a5df5bf03581c1f2916a193b810322fd",
    ]
  `);
});

test('an edition that leaves the nodes alone keeps the Go code of the one before', () => {
  expect([1, 2, 3, 4, 5, 6].map((edition) => goEditionOf({ edition }))).toEqual([4, 4, 4, 4, 5, 5]);
});

test('an edition without an archive has today’s code', () => {
  const text = readFileSync(join(GO_SOURCES, 'prepare', 'host', 'host.go'), 'utf8');
  expect(goSources(EDITION + 1, 'prepare').get('host/host.go')).toBe(text);
});

test('a folder that an archive lacks does not come from today’s code', () => {
  expect(() => goSources(4, 'print-costs')).toThrow("the Go code of edition 4 has no folder 'print-costs'");
});

test.each(['no end of line', 'a\n-- b.go --\n'])('an archive refuses the text %j, which it would change', (text) => {
  expect(() => packArchive(new Map([['a.go', text]]))).toThrow('txtar cannot hold the text of a.go');
});
