import { isBuiltin } from 'node:module';
import { posix } from 'node:path';
import { shownLine } from '../../base/shown-text.ts';
import { SCRIPT_IMPORT } from '../../runner/submission/script-import.ts';
import { IGNORED_FOLDERS } from './submission-files.ts';

/** Files that hold no code, and lead to none. */
export const PROSE = /(\.(md|txt|pdf|tex|docx?|odt|png|jpe?g)|(^|\/)(README|\.[^/]*))$/i;

const SUBMODULES_MAX = 100;

const SCRIPT = /\.[cm]?[jt]sx?$/;
const SETTINGS = /(^|\/)(package|[jt]sconfig[^/]*)\.json$/;
const GO_PATH = /(?<=\/\/go:embed[ \t]+"?|=> *"?)[^\s"]{1,400}/g;
const BEYOND_ASCII = /[^\0-\x7f]/;

/** True for a file whose content `absentCodeIn` needs. */
export function mayPointToCode(path: string): boolean {
  return listsSubmodules(path) || SCRIPT.test(path) || /\.go$|(^|\/)go\.(mod|work)$/.test(path);
}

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
    ...misnamedIn(files, paths).map((path) => `${shownLine(path)} (perhaps a name in another encoding)`),
    ...links
      .filter((path) => !PROSE.test(path) && !IGNORED_FOLDERS.has(posix.basename(path)))
      .map((path) => `${shownLine(path)} (a link)`),
    ...submodules
      .slice(0, SUBMODULES_MAX)
      .filter(isEmpty)
      .map((path) => `${shownLine(path)} (an empty submodule)`),
  ].sort();
}

/**
 * The imports that may fail only because of an archive's names. Windows writes these in the encoding of its language, which the
 * archive does not tell.
 */
function misnamedIn(files: ReadonlyMap<string, Buffer>, paths: readonly string[]): string[] {
  const stemOf = (name: string) => name.replace(/\.\w+$/, '');
  const oddNamesIn = (path: string) =>
    path
      .split('/')
      .filter((name) => BEYOND_ASCII.test(name))
      .map(stemOf);
  const wanted = [...files].flatMap(([path, content]) =>
    mayPointToCode(path) ? (content.toString().match(SCRIPT.test(path) ? SCRIPT_IMPORT : GO_PATH) ?? []) : [],
  );
  const present = new Set(paths.flatMap(oddNamesIn));
  // A program that knows no code for a letter writes one of these in its place.
  if (present.size === 0 && !paths.some((path) => /__|\?/.test(path))) return [];
  return [...new Set(wanted.filter((path) => oddNamesIn(path).some((name) => !present.has(name))))];
}

/** The files outside the graded folder that its scripts import, or whose settings may give an import its meaning. */
export function neededAbove(files: ReadonlyMap<string, Buffer>, root: string): string[] {
  const isInside = (path: string) => root === '' || `${path}/`.startsWith(`${root}/`);
  const outside = [...files.keys()].filter((path) => !isInside(path));
  const imports = [...files].flatMap(([path, content]) => {
    const names = isInside(path) && SCRIPT.test(path) ? (content.toString().match(SCRIPT_IMPORT) ?? []) : [];
    return names.map((name) => (name.startsWith('.') ? `/${posix.join(posix.dirname(path), name)}` : name));
  });
  const stemOf = (path: string) => path.replace(/(\/index)?(\.\w+|\/)?$/, '');
  const stems = new Set(imports.map(stemOf));
  const hasBareName = imports.some((name) => !/^(\/|labs(\/|$)|labs-6824|vitest)/.test(name) && !isBuiltin(name));
  const isAbove = (path: string) => !path.includes('/') || root.startsWith(`${posix.dirname(path)}/`);
  return outside
    .filter((path) => stems.has(stemOf(`/${path}`)) || (hasBareName && SETTINGS.test(path) && isAbove(path)))
    .map((path) => `${shownLine(path)} (outside ${shownLine(root)}, which has the modules)`);
}
