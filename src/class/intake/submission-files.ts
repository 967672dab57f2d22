import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { textOrBytes } from '../../base/decode-text.ts';
import { LabsError } from '../../base/errors.ts';
import { firstNames } from '../../base/first-names.ts';
import { isVendored } from '../../base/is-vendored.ts';
import type { Commit } from '../record/journal-record.ts';

/** Folders that are no part of what a student wrote. */
export const IGNORED_FOLDERS = new Set(['node_modules', '.git', '.labs', '__MACOSX']);

export const FILES_MAX = 2_000;
export const BYTES_MAX = 20_000_000;
/** A handout's `vendor` folders have limits of their own. */
export const OF_VENDOR = { files: 50_000, bytes: 250_000_000 } as const;
export const DEPTH_MAX = 32;
/** Number of files left out that are named; the others are counted. */
export const TOLD_MAX = 10;

/** A submission's files, as they were at one moment. */
export interface SubmissionFiles {
  /** Relative path with `/` → content, in the order of the paths. */
  files: ReadonlyMap<string, Buffer>;
  /** Hex SHA-256 over paths and contents. */
  digest: string;
  /** Files of the folder that are left out, with the reasons. */
  leftOut: string[];
  /** The paths of the links among them. */
  links?: string[];
  /** See `absentCodeIn`. */
  absentCode?: string[] | undefined;
  /** See `outsideModulesIn`. */
  outsideModules?: [lab: string, path: string][] | undefined;
  /** True if Go files came without their folders, and have been put into them. */
  isArranged?: boolean | undefined;
  /** Its copies of the course's tests, as in a `ClassEntry`. */
  testFiles?: [name: string, digest: string][] | undefined;
  /** Present if the upload has several copies of the handout: their folders. */
  handouts?: string[] | undefined;
  commit?: Commit | undefined;
}

/**
 * Reads the files of a folder. Links and devices are never followed or opened: they are left out and named.
 *
 * @throws LabsError for a submission that is too large, or cannot be read.
 */
export function readSubmission(
  folder: string,
  isWanted?: (path: string) => boolean,
  trustsVendor = false,
): SubmissionFiles {
  const files = new Map<string, Buffer>();
  const leftOut: string[] = [];
  const links: string[] = [];
  const own = { files: 0, bytes: 0, max: { files: FILES_MAX, bytes: BYTES_MAX }, where: '' };
  const vendored = { files: 0, bytes: 0, max: OF_VENDOR, where: ' in vendor' };

  function visit(place: Buffer, path: string, depth: number): void {
    if (depth > DEPTH_MAX) throw tooLarge(`folders are nested more than ${DEPTH_MAX} deep`);
    for (const entry of readdirSync(place, { withFileTypes: true, encoding: 'buffer' })) {
      const own = textOrBytes(entry.name);
      const name = path === '' ? own : `${path}/${own}`;
      const inside = Buffer.concat([place, SEPARATOR, entry.name]);
      if (entry.isDirectory()) {
        if (!IGNORED_FOLDERS.has(own)) visit(inside, name, depth + 1);
      } else if (entry.isFile()) {
        if (isWanted?.(name) ?? true) add(inside, name);
      } else {
        if (entry.isSymbolicLink()) links.push(name);
        leftOut.push(`${name} (${entry.isSymbolicLink() ? 'a link' : 'not a file'})`);
      }
    }
  }

  function add(place: Buffer, name: string): void {
    const sum = trustsVendor && isVendored(name) ? vendored : own;
    if (++sum.files > sum.max.files) throw tooLarge(`it has more than ${sum.max.files} files${sum.where}`);
    // The size first: a file of many gigabytes must not be read to find that out.
    sum.bytes += statSync(place).size;
    if (sum.bytes > sum.max.bytes) throw tooLarge(`its files${sum.where} have more than ${sum.max.bytes / 1e6} MB`);
    files.set(name, readFileSync(place));
  }

  try {
    visit(Buffer.from(folder), '', 0);
  } catch (error) {
    throw error instanceof LabsError ? error : unreadable(error);
  }
  return { ...inOrder(files), links, leftOut: firstNames(leftOut.sort(), TOLD_MAX) };
}

/** The same for a handout, or for any folder that a run has kept. Its `vendor` folders do not count towards its size. */
export function readWithVendor(folder: string, isWanted?: (path: string) => boolean): SubmissionFiles {
  return readSubmission(folder, isWanted, true);
}

/** The files in the order of their paths, with their digest. */
export function inOrder(files: ReadonlyMap<string, Buffer>): Pick<SubmissionFiles, 'files' | 'digest'> {
  const sorted = new Map([...files].sort(([a], [b]) => (a < b ? -1 : 1)));
  return { files: sorted, digest: digestOf(sorted) };
}

const SEPARATOR = Buffer.from(sep);

/** Writes files below a folder that is named after their digest, unless it exists. It is there completely or not at all. */
export function storeFiles(files: ReadonlyMap<string, Buffer>, folder: string): void {
  if (existsSync(folder)) return;
  const temporary = `${folder}.${process.pid}.tmp`;
  rmSync(temporary, { recursive: true, force: true });
  mkdirSync(temporary, { recursive: true });
  for (const [path, content] of files) {
    mkdirSync(dirname(join(temporary, path)), { recursive: true });
    writeFileSync(join(temporary, path), content);
  }
  renameSync(temporary, folder);
}

/** Hex SHA-256 over the paths and contents, which are in the order of the paths. */
export function digestOf(files: ReadonlyMap<string, Buffer>): string {
  const hash = createHash('sha256');
  for (const [path, content] of files) hash.update(`${path}\0${content.length}\0`).update(content);
  return hash.digest('hex');
}

/** An error of the file system as a problem of one submission. */
export function unreadable(cause: unknown): LabsError {
  const { code, message } = cause as NodeJS.ErrnoException;
  return new LabsError('unreadable-submission', `the submission cannot be read (${code ?? message})`, {
    hint: 'check the owner and the permissions of its files',
    cause,
  });
}

function tooLarge(how: string): LabsError {
  return new LabsError('huge-submission', `the submission is too large: ${how}`, {
    hint: 'a submission holds source files: node_modules and .git do not count',
  });
}
