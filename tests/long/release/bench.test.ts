import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { BENCHMARKS } from '../../../bench/benchmarks.mjs';
import { packagePath } from '../../../src/base/package-path.ts';
import { expectResults, outputOf, WITH_GO, WITHOUT_GO } from './benchmarks.ts';

test('every benchmark is in the list, and has a test', () => {
  const files = readdirSync(packagePath('bench')).filter(
    (name) =>
      name.endsWith('.mjs') && /^export async function run\(/m.test(readFileSync(packagePath('bench', name), 'utf8')),
  );
  expect(BENCHMARKS.map((name) => `${name}.mjs`).sort()).toEqual(files.sort());
  expect(Object.keys({ ...WITHOUT_GO, ...WITH_GO }).sort()).toEqual(BENCHMARKS.toSorted());
});

expectResults(WITHOUT_GO);

test('the benchmarks of porcupine-ts work in their smallest size', async () => {
  expect(await outputOf('packages/porcupine-ts/bench/run.mjs')).toMatch(/warm.*cold.*growth.*shrinking/s);
});
