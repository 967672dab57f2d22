import { posix } from 'node:path';
import { shownLine } from '../../base/shown-text.ts';
import { IGNORED_FOLDERS } from './submission-files.ts';

/** Files that hold no code, and lead to none. */
export const PROSE = /(\.(md|txt|pdf|tex|docx?|odt|png|jpe?g)|(^|\/)(README|\.[^/]*))$/i;

const SUBMODULES_MAX = 100;

export function listsSubmodules(path: string): boolean {
  return posix.basename(path) === '.gitmodules';
}

/**
 * The places at which an upload points to code that it does not contain, each with its kind.
 *
 * @param paths those of all files, if `files` has only some.
 */
export function absentCodeIn(
  files: ReadonlyMap<string, Buffer>,
  links: readonly string[],
  paths: readonly string[] = [...files.keys()],
): string[] {
  const submodules = [...files]
    .filter(([path]) => listsSubmodules(path))
    .flatMap(([path, content]) =>
      [...content.toString().matchAll(/^[ \t]*path[ \t]*=(.*)/gm)].map(([, name = '']) =>
        posix.join(posix.dirname(path), name.trim().replaceAll('"', ''), '.'),
      ),
    );
  const isEmpty = (folder: string): boolean =>
    !paths.some((path) => path.startsWith(`${folder}/`) && path !== `${folder}/.git`);
  return [
    ...links
      .filter((path) => !PROSE.test(path) && !IGNORED_FOLDERS.has(posix.basename(path)))
      .map((path) => `${shownLine(path)} (a link)`),
    ...submodules
      .slice(0, SUBMODULES_MAX)
      .filter(isEmpty)
      .map((path) => `${shownLine(path)} (an empty submodule)`),
  ].sort();
}
