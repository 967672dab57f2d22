import { existsSync, linkSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { LabsError } from '../../../base/errors.ts';
import { filesBelow } from '../../../base/files-below.ts';
import { matchesGlobs } from '../../../base/globs.ts';
import { realPath, shownPath } from '../../../base/paths.ts';
import { temporaryFolder } from '../../../base/temporary-folder.ts';
import { digestOf } from '../../../runner/submission/cache.ts';
import { placeholdersBelow } from '../../../runner/submission/empty-folders.ts';
import { privateFolderOf } from '../../../runner/submission/private-folder.ts';
import type { Places } from '../../../runner/submission/submission.ts';
import { CARRIED_MODULES } from '../build/staff-modules.ts';

type Handout = NonNullable<Places['handout']>;

/** Path from the top → content. */
export type Files = ReadonlyMap<string, Buffer>;

/** A copy of the staff's folder with a student's files. It lasts as long as this process. */
export interface LaidOver {
  top: string;
  handout: Handout;
  /** The student's files that differ from the handout, relative to the top. */
  changed: string[];
  /** All of the student's files. */
  own: string[];
  /** The student's Go files that match no pattern, and that the handout does not have in this form. */
  ignored(): Files;
  /** The handout's Go files that match a pattern, and that the student lacks. */
  lacking(): Files;
  /** The top of a further copy, which has these files, too. */
  topWith(others: Files): string;
  /** The place at which people find a file of the copy, given its path from the top. */
  homeOf(path: string): string;
}

let copies: string | undefined;
const finished = new Set<string>();
/** Digest → a file of some copy with that content. The copies of a class share the staff's files. */
const written = new Map<string, string>();

/**
 * Lays a student's files over the handout. The staff's files that match the patterns are dropped even if the student lacks
 * them, because they may be the staff's solution.
 *
 * @throws LabsError if there are no patterns, or the student has no such file.
 */
export function layOver(student: string, handout: Handout): LaidOver {
  const copy = copyWith(student, handout);
  if (copy.own.length > 0) return copy;
  const wanted = handout.studentFiles?.filter((glob) => !glob.startsWith('!')).join(', ');
  throw new LabsError('empty-submission', `no file of ${shownPath(student)} matches ${wanted}`, {
    hint: 'expected code in the same folders as the handout has; --submission DIR names its top',
  });
}

/** The handout with its own starter code, or solution, in the place of a student's. */
export function starterOf(handout: Handout): LaidOver {
  return copyWith(handout.folder, handout);
}

/** Go ignores a file whose name begins with `.` or `_`, such as those that macOS adds to an archive. */
export function isSource(path: string): boolean {
  return path.endsWith('.go') && !path.endsWith('_test.go') && !/^[._]/.test(posix.basename(path));
}

/** Tells whether a file that no pattern takes could be the reason why a student's code builds at home. */
export function mayBeNeeded(path: string): boolean {
  return isSource(path) && !/(^|\/)(vendor|testdata|[._][^/]*)\//.test(path);
}

function copyWith(student: string, handout: Handout): LaidOver {
  const { folder, studentFiles } = handout;
  if (studentFiles === undefined) {
    throw new LabsError('bad-option', `labs does not know which files students write in ${shownPath(folder)}`, {
      hint: `name them, as in --student-files 'raft/*.go', or with "studentFiles" in the config`,
    });
  }
  const isStudents = (path: string) => matchesGlobs(studentFiles, path);
  const staff = contents(folder, (path) => !path.startsWith(`${CARRIED_MODULES}/`));
  const own = contents(student, isStudents);
  const files = new Map([...[...staff].filter(([path]) => !isStudents(path)), ...placeholdersBelow(folder)]);
  const ofStaff = [...files.keys()];
  const clashes = (path: string) => ofStaff.some((each) => each.startsWith(`${path}/`) || path.startsWith(`${each}/`));
  // Some file systems ignore the case of letters.
  const taken = new Set(ofStaff.map((path) => path.toLowerCase()));
  const laid = [...own].filter(([path]) => !clashes(path) && !taken.has(path.toLowerCase()));
  const differs = ([path, content]: [string, Buffer]) => !staff.get(path)?.equals(content);
  for (const [path, content] of laid) files.set(path, content);
  return {
    top: copyOf(files, student),
    handout,
    own: laid.map(([path]) => path),
    changed: laid.filter(differs).map(([path]) => path),
    ignored: () =>
      new Map(
        [...contents(student, (path) => mayBeNeeded(path) && !isStudents(path) && !clashes(path))].filter(differs),
      ),
    lacking: () => new Map([...staff].filter(([path]) => isSource(path) && !files.has(path))),
    topWith: (others) => copyOf(new Map([...files, ...others]), student),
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

function copyOf(files: Files, student: string): string {
  copies ??= realPath(temporaryFolder('labs-handout-'));
  const entries = [...files].map(([path, content]) => ({ path, content, digest: digestOf(content) }));
  const parent = privateFolderOf(student) ?? copies;
  const top = join(parent, digestOf(JSON.stringify(entries.map(({ path, digest }) => [path, digest]))), 'handout');
  if (finished.has(top)) return top;
  for (const { path, content, digest } of entries) {
    const file = join(top, path);
    mkdirSync(dirname(file), { recursive: true });
    if (linked(written.get(digest), file)) continue;
    writeFileSync(file, content);
    written.set(digest, file);
  }
  finished.add(top);
  return top;
}

/** False if there is no such file, or the file system has no hard links. */
function linked(existing: string | undefined, path: string): boolean {
  if (existing === undefined) return false;
  try {
    linkSync(existing, path);
    return true;
  } catch {
    return false;
  }
}
