import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { filesBelow } from '../../../base/files-below.ts';
import { isVendored } from '../../../base/is-vendored.ts';

/** The names of version control, editors, macOS and `labs`. They must not turn a handout into another one. */
const OF_TOOLS = /^\.(git.*|hg.*|svn|idea|vscode|labs|labs-keep|DS_Store|[_#].*|.*\.sw[a-p]|.*~)$/;
/** These often hold passwords, and student code can read whatever a test can. */
const PRIVATE = /^\.(env.*|netrc|npmrc|ssh|aws|secrets?)$/;
const NAME_IN_STRING = /(?<=["`/])\.[^"`/\s]+(?=["`/])/g;

/** Tells whether a path with slashes has a name that begins with a dot, other than inside `testdata`. */
export function isDotFile(path: string): boolean {
  return dotNamesIn(path).length > 0;
}

export function isOfTools(path: string): boolean {
  return dotNamesIn(path).some((name) => OF_TOOLS.test(name));
}

/**
 * The dot files of a handout that a test may read: those in a package with tests or below it, and those whose names are in a
 * string of the Go code. Paths are relative to the top.
 */
export function dotFilesOfTests(top: string): string[] {
  const paths = filesBelow(top).filter((path) => !isVendored(path));
  const candidates = paths.filter((path) => isDotFile(path) && !isOfTools(path));
  if (candidates.length === 0) return [];
  const sources = paths.filter((path) => path.endsWith('.go') && !isDotFile(path));
  const tested = sources.filter((path) => path.endsWith('_test.go')).map((path) => posix.dirname(path));
  const named = new Set(sources.flatMap((path) => readFileSync(join(top, path), 'utf8').match(NAME_IN_STRING) ?? []));
  return candidates.filter((path) => {
    const isBesideTests = tested.some((folder) => folder === '.' || path.startsWith(`${folder}/`));
    return dotNamesIn(path).every((name) => named.has(name) || (isBesideTests && !PRIVATE.test(name)));
  });
}

function dotNamesIn(path: string): string[] {
  return path
    .replace(/(^|\/)testdata\/.*/, '')
    .split('/')
    .filter((name) => name.startsWith('.'));
}
