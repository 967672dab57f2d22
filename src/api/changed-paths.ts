import { spawnSync } from 'node:child_process';
import { resolve, sep } from 'node:path';

/**
 * The absolute paths, with slashes, that `vitest --changed` is about. Vitest asks Git without `-z`, and so gets every path
 * with an unusual character in quotes and escapes.
 *
 * @param since a commit, or true for the changes that are not committed.
 * @returns undefined if Git cannot tell.
 */
export function changedPaths(folder: string, since: string | true): string[] | undefined {
  const way = git(folder, ['rev-parse', '--show-cdup']);
  if (way === undefined) return undefined;
  const top = resolve(folder, way.trim());
  const diff = ['diff', '-z', '--name-only', '--no-renames', '--ignore-submodules=none'];
  const lists = [
    ...(since === true ? [] : [[...diff, '--end-of-options', `${since}...HEAD`]]),
    [...diff, '--cached'],
    diff,
    ['ls-files', '-z', '--others', '--exclude-standard'],
  ].map((words) => git(top, words));
  if (lists.includes(undefined)) return undefined;
  const paths = lists.join('').split('\0').slice(0, -1);
  return paths.map((path) => resolve(top, path).replaceAll(sep, '/'));
}

function git(cwd: string, words: readonly string[]): string | undefined {
  const { status, stdout } = spawnSync('git', words, { cwd, encoding: 'utf8', maxBuffer: Number.POSITIVE_INFINITY });
  return status === 0 ? stdout : undefined;
}
