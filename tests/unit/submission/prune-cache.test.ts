import { existsSync, mkdirSync, mkdtempSync, readdirSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { pruneCache, releaseFiles } from '../../../src/submission/prune-cache.ts';

const DAY_MS = 86_400_000;
const NOW_MS = Date.now();

function fileOf(folder: string, name: string, usedDaysAgo: number, content = ''): string {
  const path = join(folder, name);
  writeFileSync(path, content);
  const usedAt = new Date(NOW_MS - usedDaysAgo * DAY_MS);
  utimesSync(path, usedAt, usedAt);
  return path;
}

test('what nobody has used for a month goes, the rest stays', () => {
  const folder = mkdtempSync(join(tmpdir(), 'labs-test-'));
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

test('results and shared modules count towards the limit, and folders do not', () => {
  const folder = mkdtempSync(join(tmpdir(), 'labs-test-'));
  mkdirSync(join(folder, 'go-modules'));
  utimesSync(join(folder, 'go-modules'), new Date(NOW_MS - 4 * DAY_MS), new Date(NOW_MS - 4 * DAY_MS));
  for (const [at, name] of ['go-prepare-1', 'results-1', 'results-2'].entries()) fileOf(folder, name, at + 1, '12345');
  pruneCache(folder, NOW_MS, 10);
  expect(readdirSync(folder)).toEqual(['go-modules', 'go-prepare-1', 'pruned', 'results-1']);
});

test('the folder is looked through once a day', () => {
  const folder = mkdtempSync(join(tmpdir(), 'labs-test-'));
  pruneCache(folder, NOW_MS);
  const old = fileOf(folder, 'old.js', 31);
  pruneCache(folder, NOW_MS + 0.9 * DAY_MS);
  expect(existsSync(old)).toBe(true);
  pruneCache(folder, NOW_MS + 1.1 * DAY_MS);
  expect(existsSync(old)).toBe(false);
});
