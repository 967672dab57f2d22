import type { Stats } from 'node:fs';
import { basename } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { archiveEnding, extractArchive } from './archive/extract-archive.ts';
import type { ArchiveLimits } from './archive/safe-folder.ts';
import type { Opened } from './find-commit.ts';
import { keepGitFiles } from './git/keep-git-files.ts';
import { BYTES_MAX, DEPTH_MAX, FILES_MAX, IGNORED_FOLDERS } from './submission-files.ts';
import type { IsWanted } from './without-litter.ts';

/** A form in which a submission is handed in. */
export interface SourceKind {
  fits(path: string, stats: Pick<Stats, 'isFile' | 'isDirectory'>): boolean;
  /** The submission's name, from that of its file. */
  nameOf(path: string): string;
  /**
   * A folder with its files, and the names of those that were left out, with the reasons.
   *
   * @param scratch a folder that does not exist yet, for what has to be unpacked.
   * @param isWanted chooses the files to unpack; absent: all.
   * @throws LabsError when it cannot be opened.
   */
  open(path: string, scratch: string, isWanted?: IsWanted): Promise<Opened & { leftOut: string[]; links?: string[] }>;
}

const folder: SourceKind = {
  fits: (_, stats) => stats.isDirectory(),
  nameOf: (path) => basename(path),
  open: (path) => Promise.resolve({ folder: path, leftOut: [] }),
};

export const ARCHIVE_LIMITS: ArchiveLimits = {
  files: FILES_MAX,
  fileBytes: BYTES_MAX,
  totalBytes: BYTES_MAX,
  pathChars: 400,
  depth: DEPTH_MAX,
  ignoredFolders: IGNORED_FOLDERS,
};

const archive: SourceKind = {
  fits: (path, stats) => stats.isFile() && archiveEnding(path) !== undefined,
  nameOf: (path) => basename(path).slice(0, -(archiveEnding(path) ?? '').length),
  async open(path, scratch, isWanted) {
    const links: string[] = [];
    const opened: Opened['archive'] = { path, gitFolder: `${scratch}-git`, label: undefined };
    const leftOut = await extractArchive(path, scratch, {
      ...ARCHIVE_LIMITS,
      ...(isWanted && { isWanted }),
      onLink: (link) => void links.push(link),
      onIgnored: keepGitFiles(opened.gitFolder),
      onLabel: (label) => {
        opened.label = label;
      },
    });
    return { folder: scratch, leftOut, links, archive: opened };
  },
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

/** Work in a form that cannot be graded. It is a submission all the same, so that its student hears of it. */
const unusableFile: SourceKind = {
  fits: (path, stats) => stats.isFile() && unusable(path) !== undefined,
  nameOf: (path) => basename(path).replace(OTHER_ARCHIVE, '').replace(CODE, ''),
  open(path) {
    const name = basename(path);
    return Promise.reject(new LabsError('unusable-submission', `the submission ${name} is ${unusable(name)}`));
  },
};

/** One line per kind. */
export const SOURCE_KINDS: readonly SourceKind[] = [folder, archive, unusableFile];
