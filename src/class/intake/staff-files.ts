import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import { join, posix } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { firstNames } from '../../base/first-names.ts';
import { matchesGlobs } from '../../base/globs.ts';
import { shownPath } from '../../base/shown-path.ts';
import { CONFIG_NAME } from '../../config/config-name.ts';
import { type HandoutLayout, layoutOf } from './student-files.ts';
import { readSubmission, type SubmissionFiles, storeFiles } from './submission-files.ts';

/** The staff's folder, and the patterns of the students' files in it. */
export interface HandoutPlace {
  folder: string;
  studentFiles: readonly string[] | undefined;
}

/** The files of the staff's folder, as they were at one moment. */
export interface StaffFiles extends SubmissionFiles {
  layout: HandoutLayout;
}

/** The first bytes of a program for Linux, macOS and Windows. */
const PROGRAMS = ['7f454c46', 'cffaedfe', '4d5a9000'];
const TOLD_MAX = 5;

/** @throws LabsError if the folder cannot be kept, or the patterns do not fit it. */
export function readHandout({ folder, studentFiles }: HandoutPlace): StaffFiles {
  const read = readFiles(folder);
  const layout = layoutOf(read.files, studentFiles ?? []);
  const paths = [...read.files.keys()];
  const packages = [...new Set(layout.sources.map(([path]) => posix.dirname(path)))];
  const example = posix.join(posix.dirname(paths.findLast((path) => path.endsWith('_test.go')) ?? ''), '*.go');
  const hint = `give patterns relative to the handout, in quotes, as in --student-files '${example}', or "studentFiles" in the config; its packages are ${firstNames(packages, TOLD_MAX).join(', ')}`;
  const wanted = studentFiles?.filter((glob) => !glob.startsWith('!')) ?? [];
  if (wanted.length === 0)
    throw new LabsError('no-student-files', `labs cannot tell which files of ${shownPath(folder)} students write`, {
      hint,
    });
  // Students may have to add a file for which there is no stub.
  const fits = (glob: string) => {
    const name = posix.basename(glob).replaceAll(/\{([^,}]*)[^}]*\}/g, '$1');
    const added = name.endsWith('.go') ? packages.map((each) => posix.join(each, name)) : [];
    return [...paths, ...added].some((path) => matchesGlobs([glob], path) && matchesGlobs(layout.studentFiles, path));
  };
  if (wanted.some(fits)) return { ...read, layout };
  const message = `no student’s file in a package of ${shownPath(folder)} would match ${wanted.join(', ')}`;
  throw new LabsError('no-student-files', message, { hint });
}

/** Puts the staff's files beside the submissions of a run, under their digest. */
export function keepHandout({ files, digest }: StaffFiles, codeFolder: string): void {
  if (!existsSync(join(codeFolder, digest))) storeFiles(files, join(codeFolder, digest));
}

function readFiles(folder: string): SubmissionFiles {
  try {
    return readSubmission(folder, (path) => /(^|\/)testdata\//.test(path) || mayMatter(folder, path));
  } catch (cause) {
    if (!(cause instanceof LabsError)) throw cause;
    throw new LabsError('bad-handout', cause.message.replace('the submission', `the handout ${shownPath(folder)}`), {
      hint: 'name a readable folder with only the sources and the data that the tests need',
      cause,
    });
  }
}

/** Editors, `make`, the output of MIT's tests and a change of points must not turn a handout into another one. */
function mayMatter(folder: string, path: string): boolean {
  if (/(^|\/)(\.|mr-tmp[^/]*\/)/.test(path) || path === CONFIG_NAME) return false;
  const [start, file] = [Buffer.alloc(4), openSync(join(folder, path), 'r')];
  try {
    readSync(file, start);
  } finally {
    closeSync(file);
  }
  return !PROGRAMS.includes(start.toString('hex'));
}
