import { accessSync, constants, cpSync, existsSync, rmSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import { machineTrouble } from '../../base/machine-trouble.ts';
import { realPath } from '../../base/paths.ts';
import type { Sandbox } from '../../base/sandbox/sandbox.ts';
import { signsFor } from '../../languages/find-submission.ts';
import type { Sign } from '../../runner/submission/submission.ts';
import { type LabEntry, withFoundations } from '../../testkit/lab-test/lab-entry.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { keptUpload, type UploadForms } from '../record/migration.ts';
import { archiveEnding } from './archive/extract-archive.ts';
import { EarlierReading } from './earlier-reading.ts';
import type { FoundSubmission, Upload } from './found-submission.ts';
import { readInSandbox } from './read-in-sandbox.ts';
import type { Upload as UploadToRead } from './read-upload.ts';
import { changedFiles, gradedFiles, type HandoutLayout, testFilesIn, withoutPlatformFiles } from './student-files.ts';
import { inOrder, storeFiles, unreadable } from './submission-files.ts';

export interface TakeOptions {
  /** Lab → its module, as the course's config names it. */
  entries: Readonly<Record<string, string>>;
  /** The course's labs, whose modules show where the code is. Absent: ours. */
  labs?: readonly LabEntry[] | undefined;
  /** Those that are graded, or may be once the class's handouts have shown the course; absent: all. */
  gradedLabs?: readonly LabEntry[] | undefined;
  /** The folder for the files. Each submission gets a subfolder named after its digest. */
  codeFolder: string;
  /** The sandbox in which submissions are read. */
  sandbox: Sandbox;
  /** Present if submissions are laid over the staff's folder. */
  layout?: HandoutLayout | undefined;
  /** The class as the run knows it from earlier starts. */
  before?: readonly ClassEntry[];
  /** True if an upload that has not changed since an earlier start need not be read again. */
  usesCache?: boolean;
}

type TakenCode = Pick<
  ClassEntry,
  | 'digest'
  | 'leftOut'
  | 'changedFiles'
  | 'testFiles'
  | 'isArranged'
  | 'handouts'
  | 'absentCode'
  | 'outsideModules'
  | 'commit'
>;

/** The files of a submission, or the reason for which there are none. */
export type TakenFiles = (TakenCode & Pick<ClassEntry, 'isFromPossibleDownload'>) | { question: string };

interface Reading {
  code: TakenCode;
  forms: UploadForms<{ digest: string }>;
}

/** Reads a submission in the sandbox, and keeps a copy of its code. */
export async function takeFiles(found: FoundSubmission, options: TakeOptions, scratch: string): Promise<TakenFiles> {
  const { entries, labs, gradedLabs, layout } = options;
  const { uploads, problem, platform, clone, isFromGitHub, isFromPossibleDownload } = found;
  if (problem !== undefined) return { question: problem };
  const joined = join(scratch, 'uploads');
  let path = joined;
  try {
    const place = resolve(inOnePlace(uploads, joined));
    // Git knows a worktree by its real path, and the sandbox has no links.
    path = join(realPath(dirname(place)), basename(place));
    const configured = Object.entries(entries).map(([lab, file]): Sign => [file.toLowerCase(), lab]);
    const built = gradedLabs && [...new Set(gradedLabs.flatMap(withFoundations))];
    const upload = {
      path,
      labs: built,
      layout,
      clone,
      isFromGitHub,
      signs: [...signsFor(labs), ...configured],
      hasCanvasNumbers: platform === 'Canvas' && place === joined,
    };
    const code = await takeCode(upload, options, dirname(scratch));
    return { ...code, ...(isFromPossibleDownload && { isFromPossibleDownload }) };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENAMETOOLONG') return { question: unreadable(error).message };
    if (!(error instanceof LabsError)) throw error;
    const trouble = machineTrouble(error);
    if (trouble !== undefined) return { question: `${trouble.message}: ${trouble.hint}` };
    return { question: error.message.replaceAll(path, basename(path)) };
  } finally {
    rmSync(joined, { recursive: true, force: true });
  }
}

async function takeCode(upload: UploadToRead, options: TakeOptions, scratch: string): Promise<TakenCode> {
  const { codeFolder, sandbox, layout, before = [], usesCache } = options;
  const earlier = usesCache ? new EarlierReading<Reading>(upload, realPath(scratch)) : undefined;
  const found = earlier?.find();
  if (found !== undefined && fitsRun(found, options)) return found.code;
  const read = await readInSandbox(upload, sandbox);
  const { leftOut, handouts, commit, absentCode = [], outsideModules = [] } = read;
  const own = inOrder(withoutPlatformFiles(read.files));
  const graded = layout && inOrder(gradedFiles(read.files, layout));
  const { kept, partial } = keptUpload({ own, whole: read, graded }, before);
  const { files, digest } = kept;
  const isArranged = read.isArranged || partial?.isArranged;
  const testFiles = read.testFiles ?? testFilesIn(files);
  storeFiles(files, join(codeFolder, digest));
  const code = {
    digest,
    leftOut: handouts ? [...leftOut, `all but the outermost of the handouts ${handouts.join(', ')}`] : leftOut,
    ...(handouts && { handouts }),
    ...(commit && { commit: { ...commit, ...(upload.labs && !layout && { labs: [...upload.labs] }) } }),
    ...(absentCode.length > 0 && { absentCode }),
    ...(outsideModules.length > 0 && { outsideModules }),
    ...(layout && !partial && { changedFiles: changedFiles(files, layout) }),
    ...(testFiles.length > 0 && { testFiles }),
    ...(isArranged && { isArranged }),
  };
  const forms = {
    own: { digest: own.digest },
    whole: { digest: read.digest },
    graded: graded && { digest: graded.digest },
  };
  // The machine's trouble may be the reason for which a commit has no hash.
  if (read.isSelfContained && commit?.hash !== '' && !partial) earlier?.keep({ code, forms });
  return code;
}

/** True if the run has the copy of the code, and would keep the same files of the upload. */
function fitsRun({ code, forms }: Reading, { codeFolder, before = [] }: TakeOptions): boolean {
  const { kept, partial } = keptUpload(forms, before);
  return !partial && kept.digest === code.digest && existsSync(join(codeFolder, code.digest));
}

/** The path of a submission. Several uploads, or a single file, are copied into a folder under their own names. */
function inOnePlace(uploads: readonly Upload[], folder: string): string {
  const first = known(uploads[0], 'upload in a submission');
  try {
    accessSync(first.path, constants.R_OK);
    if (uploads.length === 1 && (first.name === '' || archiveEnding(first.path) !== undefined)) return first.path;
    for (const { path, name } of uploads) {
      cpSync(path, join(folder, name.replace(/^\.+$/, '_')), { recursive: true, verbatimSymlinks: true });
    }
  } catch (cause) {
    throw unreadable(cause);
  }
  return folder;
}
