import { existsSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { changeFiles } from '../../../../bench/change-files.mjs';
import { writeWhole } from '../../../../src/base/write-whole.ts';
import { findSubmission } from '../../../../src/languages/find-submission.ts';
import {
  addToCachedFolder,
  CachedTable,
  cacheFolder,
  digestOf,
  openCachedFolder,
  releaseCache,
} from '../../../../src/runner/submission/cache.ts';
import { cachedBuild } from '../../../../src/runner/submission/cached-build.ts';
import { LAB_ENTRIES } from '../../../../src/runner/submission/lab-entries.ts';
import { CACHE_BYTES_MAX, IN_USE_MS, pruneCache } from '../../../../src/runner/submission/prune-cache.ts';
import { readBundle } from '../../../../src/runner/submission/read-bundle.ts';
import { folderWith } from '../../../cli/labs.ts';

const RAFT = LAB_ENTRIES.filter(({ name }) => name === 'raft');
const KEY = { family: 'test', extension: '.js', settings: [] } as const;

beforeEach(() => {
  vi.stubEnv('XDG_CACHE_HOME', folderWith({}));
});
afterEach(() => {
  vi.unstubAllEnvs();
});

test('a build is used again, unless a new one is asked for', async () => {
  let builds = 0;
  const build = async () => ({ code: `build ${++builds}`, inputs: [], tried: [] });
  const codeOf = async (isAnew: boolean) => readBundle(await cachedBuild(KEY, isAnew, build)).code;
  const codes = [await codeOf(false), await codeOf(false), await codeOf(true), await codeOf(false)];
  expect(codes).toEqual(['build 1', 'build 1', 'build 2', 'build 2']);
});

test('in a full cache, grading removes its own builds, but none that another command has found', async () => {
  const load = (code) => cachedBuild({ ...KEY, settings: code }, false, async () => ({ code, inputs: [], tried: [] }));
  const [own, shared] = [await load('own'), await load('shared')];
  // The times of files are coarse.
  await sleep(20);
  readBundle(own);
  await load('shared');
  writeFileSync(join(cacheFolder(), 'filler'), '');
  truncateSync(join(cacheFolder(), 'filler'), CACHE_BYTES_MAX);
  releaseCache();
  expect([own, shared].map(({ codePath }) => existsSync(codePath))).toEqual([false, true]);
});

test('a build stays in a full cache for as long as its command runs', async ({ onTestFinished }) => {
  releaseCache();
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { codePath } = await cachedBuild(KEY, true, async () => ({ code: 'long', inputs: [], tried: [] }));
  const existsHoursLater = () => {
    vi.advanceTimersByTime(3 * IN_USE_MS);
    pruneCache(cacheFolder(), Date.now(), 0);
    return existsSync(codePath);
  };
  expect(existsHoursLater()).toBe(true);
  releaseCache();
  expect(existsHoursLater()).toBe(false);
});

test('a build is not kept if a source is saved while it runs, even if that is undone', async () => {
  const path = join(folderWith({ a: 'old' }), 'a');
  const build = async () => {
    writeFileSync(path, 'newer');
    const code = readFileSync(path, 'utf8');
    writeWhole(path, 'old');
    return { code, inputs: [], tried: [] };
  };
  const key = { ...KEY, sources: () => [path] };
  await cachedBuild(key, false, build);
  const next = await cachedBuild(key, false, async () => ({ code: 'old', inputs: [], tried: [] }));
  expect(readBundle(next).code).toBe('old');
});

test('a build that is damaged while a command uses it is not blamed on the code', async () => {
  const built = await cachedBuild(KEY, false, async () => ({ code: 'code', inputs: [], tried: [] }));
  writeFileSync(built.codePath, '');
  expect(() => readBundle(built)).toThrow(expect.objectContaining({ code: 'damaged-cache', exitCode: 3 }));
});

const [OLD, NEW] = ['old', 'new'].map((text) => `export const text = '${text} text';`);

test.each([
  ['a file beside a folder', './step', { 'step/index.ts': OLD }, { 'step.ts': NEW }],
  ['TypeScript beside JavaScript', './step', { 'step.js': OLD }, { 'step.ts': NEW }],
  ['the very file that is named', './lib/step.js', { 'lib/step.ts': OLD }, { 'lib/step.js': NEW }],
  ['a package.json', './step', { 'step/index.ts': OLD, 'step/b.ts': NEW }, { 'step/package.json': '{"main":"b.ts"}' }],
  ['a nearer package', '@a/b', { '../node_modules/@a/b/index.js': OLD }, { 'node_modules/@a/b/index.js': NEW }],
  [
    'a changed map of imports',
    '#step',
    { 'a.ts': OLD, 'b.ts': NEW, 'package.json': '{"imports":{"#step":"./a.ts"}}' },
    { 'package.json': '{"imports":{"#step":"./b.ts"}}' },
  ],
])('%s wins an import over the cached bundle', async (_, name, before, after) => {
  const folder = join(folderWith({}), 'code');
  changeFiles(folder, { ...before, 'raft.ts': `import { text } from '${name}'; export const makeRaft = () => text;` });
  const textOf = async () => {
    const { bundleFiles } = await findSubmission(folder, { labs: RAFT }).load(RAFT);
    return /(old|new) text/.exec(readBundle(bundleFiles.raft).code)?.[1];
  };
  expect(await textOf()).toBe('old');
  changeFiles(folder, after);
  expect(await textOf()).toBe('new');
});

test('a table keeps the rows that are intact', () => {
  const path = join(folderWith({}), 'table');
  const keys = ['a', 'b', 'c'].map((name) => digestOf(name));
  for (const key of keys) new CachedTable(path).set(key, 'value');
  writeFileSync(path, readFileSync(path, 'utf8').replace('value', 'other').slice(0, -1));
  expect(keys.map((key) => new CachedTable(path).get(key))).toEqual([undefined, 'value', undefined]);
});

test('a folder for the go command loses its damaged files, and is whole again when they are added', () => {
  const source = folderWith({ 'a/one': '1', two: '2' });
  expect(openCachedFolder('packages').isWhole).toBe(false);
  const path = addToCachedFolder('packages', source);
  expect(openCachedFolder('packages')).toEqual({ path, isWhole: true });
  writeFileSync(join(path, 'a', 'one'), '0');
  expect(openCachedFolder('packages').isWhole).toBe(false);
  expect(['a/one', 'two'].map((file) => existsSync(join(path, file)))).toEqual([false, true]);
  addToCachedFolder('packages', source);
  expect(openCachedFolder('packages').isWhole).toBe(true);
  rmSync(join(path, 'two'));
  expect(openCachedFolder('packages').isWhole).toBe(false);
});
