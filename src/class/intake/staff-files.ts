import { closeSync, openSync, readSync } from 'node:fs';
import { join, posix } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { listNames } from '../../base/first-names.ts';
import { matchesGlobs, nameFitting } from '../../base/globs.ts';
import { isVendored } from '../../base/is-vendored.ts';
import { shownPath } from '../../base/paths.ts';
import { shellWord } from '../../base/shell-word.ts';
import { FILE_ROLES } from '../../languages/file-roles.ts';
import { HANDOUTS } from '../../languages/list.ts';
import { CONFIG_NAME } from '../../runner/config/config-name.ts';
import { isDotFile, isOfTools } from '../../runner/submission/dot-names.ts';
import { placeholdersBelow } from '../../runner/submission/empty-folders.ts';
import { type HandoutLayout, layoutOf } from './student-files.ts';
import { inOrder, readWithVendor, type SubmissionFiles, storeFiles } from './submission-files.ts';

/** The staff's folder, and the patterns of the students' files in it. */
export interface HandoutPlace {
  folder: string;
  studentFiles: readonly string[] | undefined;
}

/** The files of the staff's folder, as they were at one moment. */
export interface StaffFiles extends SubmissionFiles {
  layout: HandoutLayout;
  /** The files that the tests do not get, although the staff may count on them, with the reasons. */
  dropped: string[];
}

/** The first bytes of a program for Linux, macOS and Windows. */
const PROGRAMS = ['7f454c46', 'cffaedfe', '4d5a9000'];

/** @throws LabsError if the folder cannot be kept, or the patterns do not fit it. */
export function readHandout({ folder, studentFiles }: HandoutPlace): StaffFiles {
  const all = readFiles(folder);
  const read = { ...all, ...inOrder(new Map([...all.files, ...placeholdersBelow(folder)])) };
  const layout = layoutOf(read.files, studentFiles ?? []);
  const paths = [...read.files.keys()];
  const packages = [...new Set(layout.sources.map(([path]) => posix.dirname(path)))];
  const hint = `list them in quotes, as in --student-files ${shellWord(suggestedPattern(read))}, or under "studentFiles" in the config. Check each name: a student can replace any file that is listed. The packages are ${listNames(packages)}`;
  const wanted = studentFiles?.filter((glob) => !glob.startsWith('!')) ?? [];
  if (wanted.length === 0)
    throw new LabsError('no-student-files', `labs cannot tell which files of ${shownPath(folder)} students write`, {
      hint,
    });
  // Students may have to add a file for which there is no stub.
  const fits = (glob: string) => {
    const name = nameFitting(glob);
    const added = name.endsWith('.go') ? packages.map((each) => posix.join(each, name)) : [];
    return [...paths, ...added].some((path) => matchesGlobs([glob], path) && matchesGlobs(layout.studentFiles, path));
  };
  if (wanted.some(fits)) return { ...read, layout };
  const message = `no student’s file in a package of ${shownPath(folder)} would match ${wanted.join(', ')}`;
  throw new LabsError('no-student-files', message, { hint });
}

/** Puts the staff's files beside the submissions of a run, under their digest. */
export function keepHandout({ files, digest }: StaffFiles, codeFolder: string): void {
  storeFiles(files, join(codeFolder, digest));
}

/** The files of a package with tests, by name: a wildcard would also take those that check the results. */
function suggestedPattern({ files }: SubmissionFiles): string {
  const paths = [...files.keys()].filter((path) => !isVendored(path));
  const isOfTester = (path: string) => /test/i.test(posix.basename(path)) || files.get(path)?.includes('"testing"');
  const sources = paths.filter((path) => FILE_ROLES.isSource(path) && !isOfTester(path));
  const tested = paths.filter((path) => path.endsWith('_test.go')).map((path) => posix.dirname(path));
  const folder = posix.dirname(sources.findLast((path) => tested.includes(posix.dirname(path))) ?? sources[0] ?? '');
  const names = sources.filter((path) => posix.dirname(path) === folder).map((path) => posix.basename(path, '.go'));
  return posix.join(folder, `${names.length > 1 ? `{${names}}` : (names[0] ?? 'solution')}.go`);
}

function readFiles(folder: string): SubmissionFiles & Pick<StaffFiles, 'dropped'> {
  const dropped: string[] = [];
  let dotFiles: string[] | undefined;
  // Editors, `make`, the output of MIT's tests and a change of points must not turn a handout into another one.
  const mayMatter = (path: string): boolean => {
    if (/(^|\/)testdata\//.test(path)) return true;
    if (/(^|\/)mr-tmp[^/]*\//.test(path) || path === CONFIG_NAME) return false;
    if (isDotFile(path)) {
      if (isOfTools(path) || isVendored(path)) return false;
      dotFiles ??= HANDOUTS.files.dotFilesOfTests(folder);
      if (!dotFiles.includes(path)) return drop(`${path} (a dot file that no test names)`);
    }
    return !isProgram(join(folder, path)) || drop(`${path} (a compiled program)`);
  };
  const drop = (file: string): false => {
    dropped.push(file);
    return false;
  };
  try {
    return { ...readWithVendor(folder, mayMatter), dropped: dropped.sort() };
  } catch (cause) {
    if (!(cause instanceof LabsError)) throw cause;
    throw new LabsError('bad-handout', cause.message.replace('the submission', `the handout ${shownPath(folder)}`), {
      hint: 'name a readable folder with only the sources and the data that the tests need',
      cause,
    });
  }
}

function isProgram(path: string): boolean {
  const [start, file] = [Buffer.alloc(4), openSync(path, 'r')];
  try {
    readSync(file, start);
  } finally {
    closeSync(file);
  }
  return PROGRAMS.includes(start.toString('hex'));
}
