import { existsSync, readFileSync } from 'node:fs';
import { isAbsolute, resolve, sep } from 'node:path';
import type { BuildPaths } from '../cached-build.ts';
import { FILE_FIELDS, type ListedPackage } from './go-test/go-list.ts';
import { ownName } from './overlay.ts';

/**
 * The files that Go has resolved the imports to, outside its library and its module cache, and their folders.
 *
 * @param env the settings with which Go has listed the packages.
 */
export function buildPaths(listed: readonly ListedPackage[], env: Readonly<Record<string, string>>): BuildPaths {
  const [testMain] = listed.flatMap(({ GoFiles = [] }) => GoFiles.filter(isAbsolute));
  const tests = testMain && readFileSync(testMain, 'utf8').match(/(?<=\{")Test[^"]*(?=", _x?test\.)/g);
  const packages = listed.flatMap(({ Dir, Standard, ...files }) => {
    if (Dir === undefined || Standard || Dir.startsWith(env.GOMODCACHE + sep)) return [];
    // A package of ours exists only in the overlay, and the `main` of a test binary is a file in Go's cache.
    const names = FILE_FIELDS.flatMap((field) => files[field] ?? []).filter((name) => !isAbsolute(name));
    return { folder: Dir, paths: names.map((name) => resolve(Dir, name)) };
  });
  return {
    inputs: packages.flatMap(({ paths }) => paths.flatMap((path) => [path, ownName(path)])).filter(existsSync),
    tests: tests || [],
    tried: packages.map(({ folder }) => folder),
  };
}
