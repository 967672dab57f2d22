import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isOutside } from '../../../../base/paths.ts';
import { GO_MAIN } from '../../../../runner/submission/glomers/find-programs.ts';
import { goFiles } from '../source-files.ts';
import type { MachineName } from './machines.ts';

/** A program that a test starts, or the reason why it cannot be run. */
export type FoundProgram = { codePath: string } | { refusal: string; isBroken?: true };

export interface ProgramSource {
  /** A folder, or the one file of a program. */
  path: string;
  binary: 'program' | 'plugin';
}

/** @param path a real one; undefined for a path outside the module. */
export type FindProgram = (path: string | undefined) => Promise<FoundProgram>;

/** The programs that tests start. Each is built once, from the source beside its path: `main/raft1d.go` for `main/raft1d`. */
export function testPrograms(
  root: string,
  machine: MachineName,
  build: (source: ProgramSource) => Promise<{ codePath: string }>,
): FindProgram {
  const bySource = new Map<string, Promise<{ codePath: string }>>();
  return async (path) => {
    const isPlugin = machine === 'native' && path?.endsWith('.so') === true;
    const stem = isPlugin ? path.slice(0, -'.so'.length) : path;
    const source = (
      stem === undefined || (machine === 'native' && isScript(stem)) ? [] : [`${stem}.go`, stem, dirname(stem)]
    )
      .filter((each) => !isOutside(root, each))
      .find((each) => (isPlugin ? /^package main\b/m : GO_MAIN).test(textOf(each)));
    if (source === undefined)
      return { refusal: 'labs go test starts only Go programs whose source is in this module, beside their path' };
    if (machine === 'wasm' && /^(import)?\s*"plugin"/m.test(textOf(source)))
      return { refusal: 'labs go test cannot load plugins; for MapReduce, run `labs test mapreduce`' };
    const binary = isPlugin ? 'plugin' : 'program';
    // Two first plugins at a time would each compile Go's library.
    const built =
      bySource.get(source) ?? Promise.allSettled(bySource.values()).then(() => build({ path: source, binary }));
    bySource.set(source, built);
    return { codePath: (await built).codePath };
  };
}

/** A script may lie beside a program's source. */
function isScript(path: string): boolean {
  return existsSync(path) && statSync(path).isFile() && readFileSync(path).toString('latin1', 0, 2) === '#!';
}

/** The paths of the programs among a module's files whose names end a string in a package. */
export function namedPrograms(folder: string, files: readonly string[]): string[] {
  const names = new Set(textOf(folder).match(/(?<=["/])[\w-]+(?=")/g));
  return files.flatMap((file) => {
    const path = basename(file) === 'main.go' ? dirname(file) : file.replace(/\.go$/, '');
    return names.has(basename(path)) && GO_MAIN.test(textOf(file)) ? path : [];
  });
}

/** The same for plugins, which a package names as `wc.so`. */
export function namedPlugins(folder: string, files: readonly string[]): string[] {
  const names = new Set(textOf(folder).match(/(?<=["/])[\w-]+\.so(?=")/g));
  return files.map((file) => file.replace(/\.go$/, '.so')).filter((path) => names.has(basename(path)));
}

/** The text of a Go file, or of those in a folder; empty if there is none. */
export function textOf(path: string): string {
  if (!existsSync(path)) return '';
  if (!statSync(path).isDirectory()) return path.endsWith('.go') ? readFileSync(path, 'utf8') : '';
  return goFiles(path)
    .map((file) => textOf(join(path, file)))
    .join('\n');
}
