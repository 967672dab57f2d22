import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { archiveEnding, extractArchive } from './archive/extract-archive.ts';
import type { ArchiveLimits } from './archive/safe-folder.ts';
import type { Opened } from './find-commit.ts';
import { keepGitFiles } from './git/keep-git-files.ts';
import type { IsWanted } from './student-files.ts';
import { BYTES_MAX, DEPTH_MAX, FILES_MAX, IGNORED_FOLDERS } from './submission-files.ts';

export const ARCHIVE_LIMITS: ArchiveLimits = {
  files: FILES_MAX,
  fileBytes: BYTES_MAX,
  totalBytes: BYTES_MAX,
  pathChars: 400,
  depth: DEPTH_MAX,
  ignoredFolders: IGNORED_FOLDERS,
};

const OTHER_ARCHIVE = /\.(rar|7z|tar\.(xz|bz2|zst|lz4?)|txz|tbz2?|xz|bz2|gz|zst)$/i;
const CODE = /\.([cm]?[jt]s|go)$/i;

/** The reason for which a file that holds somebody's work cannot be graded; undefined for a file of any other kind. */
export function unusable(name: string): string | undefined {
  if (archiveEnding(name) !== undefined) return undefined;
  if (OTHER_ARCHIVE.test(name)) return 'an archive in an unsupported format: use .zip or .tar.gz';
  if (name.endsWith('.go')) return 'a Go file outside a handout: put it into its package, as in raft/raft.go';
  if (CODE.test(name)) return 'a single file: put it into a folder, under the name of its lab, as in raft.ts';
  return undefined;
}

/** A submission's name, from that of its file; undefined for a file that holds nobody's work. */
export function nameOfWork(file: string): string | undefined {
  const ending = archiveEnding(file);
  if (ending !== undefined) return file.slice(0, -ending.length);
  // Work in a form that cannot be graded is a submission all the same, so that its student hears of it.
  return unusable(file) && file.replace(OTHER_ARCHIVE, '').replace(CODE, '');
}

/**
 * A folder with a submission's files, and the names of those that were left out, with the reasons.
 *
 * @param scratch a folder that does not exist yet, for what has to be unpacked.
 * @param isWanted chooses the files to unpack; undefined: all.
 * @throws LabsError when it cannot be opened.
 */
export async function openUpload(
  path: string,
  scratch: string,
  isWanted: IsWanted | undefined,
): Promise<Opened & { leftOut: string[]; links: string[] }> {
  const [stats, name] = [statSync(path), basename(path)];
  if (stats.isDirectory()) return { folder: path, leftOut: [], links: [] };
  if (!stats.isFile() || nameOfWork(name) === undefined)
    throw new LabsError('no-submission', `${path} is neither a folder nor an archive`);
  if (unusable(name)) throw new LabsError('unusable-submission', `the submission ${name} is ${unusable(name)}`);
  const gitFolder = `${scratch}-git`;
  const limits = { ...ARCHIVE_LIMITS, isWanted, onIgnored: keepGitFiles(gitFolder) };
  const { label, ...omitted } = await extractArchive(path, scratch, limits);
  return { folder: scratch, ...omitted, archive: { path, gitFolder, label } };
}
