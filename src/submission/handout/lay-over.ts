import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { filesBelow } from '../../base/files-below.ts';
import { matchesGlobs } from '../../base/globs.ts';
import { realPath } from '../../base/real-path.ts';
import { shownPath } from '../../base/shown-path.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';
import { digestOf } from '../cache.ts';
import type { Places } from '../submission.ts';

/** A copy of the staff's folder with a student's files. It lasts as long as this process. */
export interface LaidOver {
  top: string;
  /** The student's files that differ from the handout, relative to the top. */
  changed: string[];
  /** All of the student's files. */
  own: string[];
  /** The place at which people find a file of the copy, given its path from the top. */
  homeOf(path: string): string;
}

let copies: string | undefined;
const finished = new Set<string>();

/**
 * Lays a student's files over the handout. The staff's files that match the patterns are dropped even if the student lacks
 * them, because they may be the staff's solution.
 *
 * @throws LabsError if there are no patterns, or the student has no such file.
 */
export function layOver(student: string, { folder, studentFiles }: NonNullable<Places['handout']>): LaidOver {
  if (studentFiles === undefined) {
    throw new LabsError('bad-option', `labs does not know which files students write in ${shownPath(folder)}`, {
      hint: `name them, as in --student-files 'raft/*.go', or with "studentFiles" in the config`,
    });
  }
  const staff = contents(folder, () => true);
  const own = contents(student, (path) => matchesGlobs(studentFiles, path));
  const files = new Map([...staff].filter(([path]) => !matchesGlobs(studentFiles, path)));
  const clashes = (path: string) =>
    [...files.keys()].some((each) => each.startsWith(`${path}/`) || path.startsWith(`${each}/`));
  // Some file systems ignore the case of letters.
  const taken = new Set([...files.keys()].map((path) => path.toLowerCase()));
  const laid = [...own].filter(([path]) => !clashes(path) && !taken.has(path.toLowerCase()));
  if (laid.length === 0) {
    const wanted = studentFiles.filter((glob) => !glob.startsWith('!')).join(', ');
    throw new LabsError('empty-submission', `no file of ${shownPath(student)} matches ${wanted}`, {
      hint: 'expected code in the same folders as the handout has; --submission DIR names its top',
    });
  }
  for (const [path, content] of laid) files.set(path, content);
  return {
    top: copyOf(files),
    own: laid.map(([path]) => path),
    changed: laid.flatMap(([path, content]) => (staff.get(path)?.equals(content) ? [] : path)),
    homeOf(path) {
      const beside = join(student, path);
      const isOther =
        !own.has(path) &&
        existsSync(beside) &&
        statSync(beside).isFile() &&
        !staff.get(path)?.equals(readFileSync(beside));
      return isOther ? join(folder, path) : beside;
    },
  };
}

function contents(folder: string, isWanted: (path: string) => boolean): Map<string, Buffer> {
  const paths = statSync(folder, { throwIfNoEntry: false })?.isDirectory() ? filesBelow(folder).filter(isWanted) : [];
  return new Map(paths.map((path) => [path, readFileSync(join(folder, path))]));
}

function copyOf(files: ReadonlyMap<string, Buffer>): string {
  copies ??= realPath(temporaryFolder('labs-handout-'));
  const digests = [...files].map(([path, content]) => [path, digestOf(content)]);
  const top = join(copies, digestOf(JSON.stringify(digests)), 'handout');
  if (finished.has(top)) return top;
  for (const [path, content] of files) {
    mkdirSync(dirname(join(top, path)), { recursive: true });
    writeFileSync(join(top, path), content);
  }
  finished.add(top);
  return top;
}
