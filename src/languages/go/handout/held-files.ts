import { relative } from 'node:path';
import { filesBelow } from '../../../base/files-below.ts';
import { matchesGlobs } from '../../../base/globs.ts';
import { studentGlobs } from './student-globs.ts';

/** A tester counts on being quick, so only the student's files have holds. Many courses have copied these packages from MIT. */
const ANY_HANDOUT = ['**/*.go', '!**/{labrpc,labgob,porcupine,vendor}'];

/** The student's files, relative to the module. Undefined unless the module has the layout of MIT's handouts. */
export function heldFilesOfMit(root: string): string[] | undefined {
  return filesOf(root, undefined);
}

/** The same for any handout. @param named the student's files, if the staff have named them. */
export function heldFiles(root: string, named: readonly string[] | undefined): string[] {
  const sources = named?.filter((path) => path.endsWith('.go')).map((path) => relative(root, path));
  return sources ?? heldFilesOfMit(root) ?? filesOf(root, ANY_HANDOUT) ?? [];
}

function filesOf(root: string, written: readonly string[] | undefined): string[] | undefined {
  const globs = studentGlobs(root, written);
  return globs && filesBelow(root).filter((path) => matchesGlobs(globs, path));
}
