import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { pruneCache, releaseFiles } from '../../../../src/runner/submission/prune-cache.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const NOW_MS = Date.now();

function fileOf(folder: string, name: string, usedDaysAgo: number, content = ''): string {
  const path = join(folder, name);
  writeFileSync(path, content);
  const usedAt = new Date(NOW_MS - usedDaysAgo * DAY_MS);
  utimesSync(path, usedAt, usedAt);
  return path;
}

/** A folder of five bytes. With a Go, these are its label. */
function folderOf(folder: string, name: string, usedDaysAgo: number, go?: 'go1.a' | 'go1.b'): string {
  const path = join(folder, name);
  mkdirSync(join(path, '00'), { recursive: true });
  writeFileSync(join(path, go ? 'toolchain' : '00/file'), go ?? '12345');
  const usedAt = new Date(NOW_MS - usedDaysAgo * DAY_MS);
  utimesSync(path, usedAt, usedAt);
  return path;
}

test('what nobody has used for a month goes, the rest stays', () => {
  const folder = mkdtempSync(join(tmpdir(), 'labs-test-'));
  fileOf(folder, 'pruned', 0.5);
  fileOf(folder, 'old.js', 31);
  fileOf(folder, 'used.js', 29);
  pruneCache(folder, NOW_MS);
  expect(readdirSync(folder)).toEqual(['pruned', 'used.js']);
});

test('builds beyond the limit go, the oldest first, unless a command may still read them', () => {
  const folder = mkdtempSync(join(tmpdir(), 'labs-test-'));
  for (const daysAgo of [0, 0.01, 1, 2]) fileOf(folder, `${daysAgo}.wasm`, daysAgo, '12345');
  pruneCache(folder, NOW_MS, 15);
  expect(readdirSync(folder)).toEqual(['0.01.wasm', '0.wasm', '1.wasm', 'pruned']);
  rmSync(join(folder, 'pruned'));
  pruneCache(folder, NOW_MS, 5);
  expect(readdirSync(folder)).toEqual(['0.01.wasm', '0.wasm', 'pruned']);
});

test('builds that a command has released go at once if they are beyond the limit, and those of others stay', () => {
  const folder = mkdtempSync(join(tmpdir(), 'labs-test-'));
  const [, ...graded] = ['other', 'ann', 'bob', 'cid'].map((name) => fileOf(folder, name, 0.01, '12345'));
  releaseFiles(folder, graded, NOW_MS, 10);
  expect(readdirSync(folder)).toHaveLength(2);
  releaseFiles(folder, graded, NOW_MS, 0);
  expect(readdirSync(folder)).toEqual(['other']);
});

test.each([0, 1, 2, 3, 4, 5])(
  'all entries share the limit, and the libraries of an earlier Go go first: %i too many',
  (count) => {
    const folder = mkdtempSync(join(tmpdir(), 'labs-test-'));
    const paths = [
      folderOf(folder, 'go-packages/earlier', 2, 'go1.a'),
      folderOf(folder, 'go-modules/course', 6),
      folderOf(folder, 'go-module-packages/course', 5, 'go1.b'),
      fileOf(folder, 'results', 4, '12345'),
      folderOf(folder, 'go-downloads', 3),
      folderOf(folder, 'go-packages/latest', 1, 'go1.b'),
    ];
    pruneCache(folder, NOW_MS, 5 * (paths.length - count));
    expect(paths.filter(existsSync)).toEqual(paths.slice(count));
  },
);

test('libraries that commands are using stay, whatever their Go, and so do those behind a link', () => {
  const folder = mkdtempSync(join(tmpdir(), 'labs-test-'));
  const other = mkdtempSync(join(tmpdir(), 'labs-test-'));
  const paths = [folderOf(folder, 'go-packages/a', 0.02, 'go1.a'), folderOf(folder, 'go-packages/b', 0, 'go1.b')];
  symlinkSync(other, join(folder, 'go-modules'));
  paths.push(folderOf(folder, 'go-modules/course', 5));
  pruneCache(folder, NOW_MS, 0);
  expect(paths.filter(existsSync)).toEqual(paths);
});

test('the cache of an old image stays whole', () => {
  const folder = mkdtempSync(join(tmpdir(), 'labs-test-'));
  fileOf(folder, 'pruned', 90);
  const library = folderOf(folder, 'go-packages/library', 90, 'go1.a');
  pruneCache(folder, NOW_MS);
  expect(existsSync(library)).toBe(true);
});

test('the folder is looked through once an hour', () => {
  const folder = mkdtempSync(join(tmpdir(), 'labs-test-'));
  pruneCache(folder, NOW_MS);
  const old = fileOf(folder, 'old.js', 31);
  pruneCache(folder, NOW_MS + 0.9 * HOUR_MS);
  expect(existsSync(old)).toBe(true);
  pruneCache(folder, NOW_MS + 1.1 * HOUR_MS);
  expect(existsSync(old)).toBe(false);
});
