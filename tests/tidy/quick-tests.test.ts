import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';

/** The files of `npm test`, without those that only look at the repository. */
const QUICK = readdirSync(packagePath('tests'), { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('.test.ts') && !/^(long|tidy)\b|node_modules/.test(path))
  .map((path) => ({ path, text: readFileSync(packagePath('tests', path), 'utf8') }));

test('a test that asks for a browser is a long test, since the gate’s bare PATH does not hide Chromium', () => {
  expect(QUICK.filter(({ text }) => text.includes('chromium.ts')).map(({ path }) => path)).toEqual([]);
});

test('every layer has a quick test, which imports it or is named after it', () => {
  const isTested = (layer: string) =>
    QUICK.some(({ path, text }) => text.includes(`/src/${layer}/`) || path.endsWith(`${layer}.test.ts`));
  expect(readdirSync(packagePath('src')).filter((layer) => !isTested(layer))).toEqual([]);
});
