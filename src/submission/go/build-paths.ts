import { existsSync, readFileSync } from 'node:fs';
import { isAbsolute, resolve, sep } from 'node:path';
import type { ListedPackage } from './go-test/go-list.ts';
import { ownName } from './overlay.ts';

/** What a build has read and found. Paths are absolute. */
export interface BuildPaths {
  /** The files that Go has resolved the imports to, outside its library and its module cache. */
  inputs: string[];
  /** The folders of these packages. */
  tried: string[];
  /** Of a test binary: the names of its tests. */
  tests: string[];
  /** True if the build has shown that the usual analyzers of `go vet` find nothing. */
  isVetted?: boolean;
}

/** Every kind of file that Go compiles (`go help list`). */
export const FILE_FIELDS = [
  'GoFiles',
  'CgoFiles',
  'IgnoredGoFiles',
  'IgnoredOtherFiles',
  'CFiles',
  'CXXFiles',
  'MFiles',
  'FFiles',
  'SwigFiles',
  'SwigCXXFiles',
  'SysoFiles',
  'HFiles',
  'SFiles',
  'EmbedFiles',
] as const;

/** @param env the settings with which Go has listed the packages. */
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
