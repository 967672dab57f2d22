import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { gateFiles, isLongFile } from '../../.ci/jobs.mjs';
import { packagePath } from '../../src/base/package-path.ts';
import { SHARD_NAME } from '../shard.ts';

const listing = ['ls-files', '--cached', '--others', '--exclude-standard'];
const LONG_FILES = execFileSync('git', listing, { cwd: packagePath(), encoding: 'utf8' })
  .split('\n')
  .filter(isLongFile);

test('the gate names only long files that exist', () => {
  expect(gateFiles().filter((path) => !LONG_FILES.includes(path))).toEqual([]);
});

test('a long test is in the folder of an area of src, of the manual, of CI or of a release', () => {
  const folders = LONG_FILES.filter((path) => path.startsWith('tests/')).map((path) => path.split('/')[2]);
  const others = folders.filter((name) => !existsSync(packagePath('src', name)));
  expect(new Set(others)).toEqual(new Set(['ci', 'manual', 'release']));
});

test('a suite in shards has all of them', () => {
  const expected = LONG_FILES.flatMap((path) => {
    const count = Number(SHARD_NAME.exec(path)?.[2] ?? 0);
    return Array.from({ length: count }, (_, index) => path.replace(SHARD_NAME, `${index + 1}-of-${count}.test.ts`));
  });
  expect(expected.filter((path) => !LONG_FILES.includes(path))).toEqual([]);
});
