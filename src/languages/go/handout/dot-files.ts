import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { filesBelow } from '../../../base/files-below.ts';
import { isVendored } from '../../../base/is-vendored.ts';
import { dotNamesIn, isDotFile, isOfTools } from '../../../runner/submission/dot-names.ts';

/** These often hold passwords, and student code can read whatever a test can. */
const PRIVATE = /^\.(env.*|netrc|npmrc|ssh|aws|secrets?)$/;
const NAME_IN_STRING = /(?<=["`/])\.[^"`/\s]+(?=["`/])/g;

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
