import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { unknownStatements } from '../../own-code/unknown-statements.ts';

test.each(['src', 'reference', 'templates', 'packages', 'tests'])(
  'the reader of sources knows every statement that the instrumenter numbers in %s',
  (folder) => {
    const results = readdirSync(packagePath(folder), { recursive: true })
      .filter((path) => /(?<!\.d)\.ts$/.test(path) && !path.includes('node_modules'))
      .map((path) => ({ path, ...unknownStatements(readFileSync(packagePath(folder, path), 'utf8')) }));
    expect(results.some(({ numbered }) => numbered > 0)).toBe(true);
    expect(results.flatMap(({ path, unknown }) => unknown.map((line) => `${path}: ${line}`))).toEqual([]);
  },
);
