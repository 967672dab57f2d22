import { readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { LabsError } from '../base/errors.ts';
import { candidatesFor } from '../runner/submission/glomers/choose-program.ts';
import { findPrograms, GO_MAIN, type Program, readSource, SCRIPT } from '../runner/submission/glomers/find-programs.ts';
import type { LabEntry } from '../testkit/lab-test/lab-entry.ts';
import { LANGUAGES } from './list.ts';

/**
 * The main file of the program that Maelstrom's `--bin` names. The simulation builds the sources, so a binary only
 * says which they are.
 *
 * @throws LabsError when they cannot be found.
 */
export function sourceOf(bin: string, entry: LabEntry): string {
  const path = resolve(bin);
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats?.isDirectory()) {
    const programs = findPrograms(path);
    return onlyOf(
      programs.length === 1 ? programs : candidatesFor(entry, programs),
      `cannot tell which program in the folder '${bin}' to test`,
    );
  }
  if (!stats?.isFile())
    return onlyOf(calledLike(path), `${bin} does not exist, and no program in this folder has its name`);
  if (SCRIPT.test(path) || path.endsWith('.go')) return path;
  const content = readFileSync(path, 'latin1');
  if (content.includes('\xff Go buildinf:')) {
    // A build with -trimpath names no folders.
    return mainFileIn(content) ?? onlyOf(calledLike(path), `the sources of ${bin} are not where it was built`);
  }
  const started = scriptStartedBy(path);
  if (started !== undefined) return started;
  throw new LabsError('no-submission', `${bin} is not a Go, JavaScript or TypeScript program`, {
    hint: 'labs cannot run other languages in its simulation; the name of a script must end in .js or .ts',
  });
}

/** Go writes the paths of all source files into a binary, for its stacks. */
function mainFileIn(binary: string): string | undefined {
  const names = binary.split('.go\0').map((before) => `${before.slice(before.lastIndexOf('\0') + 1)}.go`);
  const paths = names.filter((name) => /^(\/|[A-Z]:)/.test(name)).map((name) => Buffer.from(name, 'latin1').toString());
  return paths.findLast((path) => {
    const text = readSource(path);
    return /^package main\b/m.test(text) && GO_MAIN.test(text);
  });
}

/** The programs below the working directory from which Go would make a binary of this name. */
function calledLike(binary: string): Program[] {
  const name = basename(binary, '.exe');
  return findPrograms(process.cwd()).filter(({ path }) =>
    [path, ...LANGUAGES.flatMap(({ programs }) => programs.binaryNameOf?.(path) ?? [])].some(
      (each) => basename(each, '.go') === name,
    ),
  );
}

/** Maelstrom needs an executable file, so people write one line of shell that starts their script. */
function scriptStartedBy(wrapper: string): string | undefined {
  const text = readSource(wrapper);
  if (/^#!.*\b(node|python|ruby)/.test(text)) return undefined;
  const named = text.split(/[\s"']+/).findLast((word) => SCRIPT.test(word) || word.endsWith('.go')) ?? '';
  // The path may begin with a variable.
  const ways = named.split('/').map((_, at, names) => names.slice(at).join('/'));
  const folders = [dirname(wrapper), process.cwd(), join(wrapper, '..', '..')];
  return ways.flatMap((way) => folders.map((folder) => resolve(folder, way))).find((path) => readSource(path) !== '');
}

function onlyOf([first, ...others]: readonly Program[], problem: string): string {
  if (first !== undefined && others.length === 0) return first.file;
  throw new LabsError('no-submission', problem, { hint: 'give --bin the main file of your program, such as main.go' });
}
