import { mkdir, rename, rm } from 'node:fs/promises';
import { LabsError } from '../../../base/errors.ts';
import { type ArchiveEntry, type ArchiveLabel, EntryRefused } from './archive-entry.ts';
import { readTar } from './read-tar.ts';
import { readZip } from './read-zip.ts';
import { type ArchiveLimits, SafeFolder } from './safe-folder.ts';

const ENDINGS = ['.tar', '.tar.gz', '.tgz', '.zip'];

/** The limits of an archive whose unwanted entries are read, but not unpacked. */
const WITH_LITTER = { totalBytes: 1_000_000_000, files: 100_000 } as const;

type Extracted = Pick<SafeFolder, 'leftOut' | 'links'> & { label: ArchiveLabel };

/** The ending of an archive's name that we can open, in lower case; undefined for any other file. */
export function archiveEnding(path: string): string | undefined {
  return ENDINGS.find((ending) => path.toLowerCase().endsWith(ending));
}

/**
 * Unpacks a tar, tar.gz or zip archive that anybody may have made into `destination`, which must not exist yet: it is
 * there completely afterwards, or not at all. Only files and folders are made, only below `destination`, without the
 * archive's owners, permissions and times. Archives inside are files like any other.
 *
 * @throws LabsError that names the entry and what is wrong with it.
 */
export async function extractArchive(path: string, destination: string, limits: ArchiveLimits): Promise<Extracted> {
  const ending = archiveEnding(path);
  if (ending === undefined) {
    throw new LabsError('bad-archive', `labs cannot open ${path}`, {
      hint: `expected a name that ends in ${ENDINGS.join(', ')}`,
    });
  }
  const partial = `${destination}.partial`;
  await rm(partial, { recursive: true, force: true });
  await mkdir(partial, { recursive: true });
  const folder = new SafeFolder(partial, limits);
  let name = '';
  const receive = (entry: ArchiveEntry) => {
    name = entry.name;
    return folder.take(entry);
  };
  try {
    const read = ending === '.zip' ? readZip : readTar;
    const label = await read(path, receive, limits.isWanted ? WITH_LITTER : limits).catch((error: unknown) => {
      throw refused(path, name, error);
    });
    await rename(partial, destination);
    return { leftOut: folder.leftOut, links: folder.links, label };
  } finally {
    await rm(partial, { recursive: true, force: true });
  }
}

function refused(path: string, entry: string, error: unknown): LabsError {
  if (error instanceof EntryRefused) {
    return new LabsError('bad-archive', `${path}: the entry ${JSON.stringify(shorten(entry))} ${error.message}`, {
      hint: 'submit an archive of plain source files, without node_modules',
      cause: error,
    });
  }
  return new LabsError('bad-archive', `${path} cannot be unpacked: ${error instanceof Error ? error.message : error}`, {
    hint: 'the archive may be damaged, or have the wrong extension: create it again',
    cause: error,
  });
}

function shorten(name: string): string {
  return name.length <= 120 ? name : `${name.slice(0, 120)}…`;
}
