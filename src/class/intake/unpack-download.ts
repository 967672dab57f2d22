import { basename } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { EntryRefused } from './archive/archive-entry.ts';
import { readZip } from './archive/read-zip.ts';
import { SafeFolder } from './archive/safe-folder.ts';
import { keepGitFiles } from './git/keep-git-files.ts';
import { ARCHIVE_LIMITS } from './open-upload.ts';
import { platformName, studentsAmong } from './platform-name.ts';

export interface Download {
  /** A zip that may be the download of a platform. */
  path: string;
  /** An empty folder. */
  into: string;
  /** Number of students with a platform's names from which on it counts as a download; 0 if it is known to be one. */
  studentsMin: number;
}

/** The names that could not be unpacked, with the reasons; or the names at the top of a zip that was left alone. */
export type Unpacked = { problems: [string, string][] } | { tops: string[] };

/** An upload may be larger than a submission, because of a `.git` or `node_modules` in it. */
export const UPLOAD_BYTES_MAX = 200_000_000;
const DOWNLOAD_BYTES_MAX = 20_000_000_000;
const LIMITS = { ...ARCHIVE_LIMITS, fileBytes: UPLOAD_BYTES_MAX, totalBytes: UPLOAD_BYTES_MAX };

/**
 * Unpacks the zip in which a platform hands over a class. Each name at its top has limits of its own, so that one
 * student's files cost the others nothing.
 *
 * @throws LabsError when the zip is damaged as a whole.
 */
export async function unpackDownload({ path, into, studentsMin }: Download): Promise<Unpacked> {
  const names = await namesIn(path);
  const [only = '', another] = topsOf(names);
  // Gradescope puts everything into one folder, and so do people who pack a download again.
  const isWrapped = another === undefined && platformName(only) === undefined && !names.includes(only);
  const prefix = isWrapped ? `${only}/` : '';
  const tops = topsOf(names.map((name) => name.slice(prefix.length)));
  if (studentsAmong(tops) < studentsMin) return { tops };
  const folders = new Map(tops.map((top) => [top, new SafeFolder(into, { ...LIMITS, onIgnored: keepGitFiles(into) })]));
  const problems = new Map<string, string>();
  await readZip(
    path,
    async (entry) => {
      const name = entry.name.slice(prefix.length);
      const [top = ''] = name.split('/');
      if (!entry.name.startsWith(prefix) || problems.has(top)) return;
      try {
        await folders.get(top)?.take({ ...entry, name });
      } catch (error) {
        const { code, message } = error as NodeJS.ErrnoException;
        problems.set(
          top,
          `${basename(name)} ${error instanceof EntryRefused ? message : `cannot be unpacked: ${code ?? message}`}`,
        );
      }
    },
    LIMITS,
  );
  return { problems: [...problems] };
}

async function namesIn(path: string): Promise<string[]> {
  const names: string[] = [];
  let totalBytes = 0;
  try {
    await readZip(
      path,
      async ({ name, sizeBytes }) => {
        totalBytes += Math.min(sizeBytes, UPLOAD_BYTES_MAX);
        if (totalBytes > DOWNLOAD_BYTES_MAX) throw new Error(`it holds more than ${DOWNLOAD_BYTES_MAX / 1e9} GB`);
        if (!name.startsWith('__MACOSX/')) names.push(name);
      },
      LIMITS,
    );
  } catch (cause) {
    throw new LabsError('bad-download', `${basename(path)} cannot be unpacked: ${(cause as Error).message}`, {
      hint: 'download it again, or unpack it yourself and name the folder',
    });
  }
  return names;
}

function topsOf(names: readonly string[]): string[] {
  return [...new Set(names.map((name) => name.split('/')[0] ?? ''))].filter(
    (top) => top !== '' && !top.startsWith('.'),
  );
}
