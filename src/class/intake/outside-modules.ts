import { writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { groupsOf } from '../../base/group-by.ts';
import { shownLine } from '../../base/shown-text.ts';
import { FILE_ROLES } from '../../languages/file-roles.ts';
import type { Sign } from '../../runner/submission/submission.ts';
import { type ArchiveEntry, TooLarge } from './archive/archive-entry.ts';
import { archiveEnding } from './archive/extract-archive.ts';
import { readTar } from './archive/read-tar.ts';
import { readZip } from './archive/read-zip.ts';
import { withoutHandedOutStubs } from './code-root.ts';
import { BYTES_MAX, FILES_MAX, IGNORED_FOLDERS } from './submission-files.ts';

type Files = ReadonlyMap<string, Buffer>;

const SOURCE = /\.(go|[cm]?[jt]s)$/i;
const ARCHIVE = /\.(zip|tar(\.\w+)?|t[gx]z|tbz2?|rar|7z)$/i;
/** MIT's Makefile leaves an archive for each part. Further ones count as unreadable. */
const OPENED_MAX = 16;
const SOURCE_BYTES_MAX = 2_000_000;
const PER_LAB_MAX = 3;

/** True for an archive of any format, also one that we cannot open. */
export function isArchive(path: string): boolean {
  return ARCHIVE.test(path);
}

/**
 * The labs' code that an upload has beside the graded files, in other folders or in archives, each with its lab. An archive that
 * cannot be read may have any lab, and has `''`.
 */
export async function outsideModulesIn(
  all: Files,
  { graded, signs, scratch }: { graded: Files; signs: readonly Sign[]; scratch: string },
): Promise<[lab: string, path: string][]> {
  const files = new Map([...all].filter(([path]) => SOURCE.test(path)));
  const found: [string, string][] = [];
  for (const [place, [name, content]] of [...all].filter(([path]) => isArchive(path)).entries()) {
    const sources = place < OPENED_MAX ? await sourcesIn(name, content, scratch) : undefined;
    if (sources === undefined) found.push(['', name]);
    for (const [path, source] of sources ?? []) files.set(`${name}/${path}`, source);
  }
  const textOf = (path: string, content: Buffer | undefined) => `${posix.basename(path)}\0${content}`;
  const gradedTexts = new Set([...graded].flatMap(([path, text]) => (SOURCE.test(path) ? textOf(path, text) : [])));
  for (const path of withoutHandedOutStubs([...files.keys()])) {
    if (gradedTexts.has(textOf(path, files.get(path)))) continue;
    const labs =
      FILE_ROLES.labsIn(path, String(files.get(path))) ??
      signs.flatMap(([file, lab]) => (`/${path.toLowerCase()}`.endsWith(`/${file}`) ? lab : []));
    for (const lab of new Set(labs)) found.push([lab, path]);
  }
  // Many backups of one lab must not hide another lab.
  const firsts = groupsOf(found, ([lab]) => lab).flatMap((own) => own.slice(0, PER_LAB_MAX));
  return firsts.map(([lab, path]) => [lab, shownLine(path)]);
}

/** Undefined if the archive cannot be read, is large, or has another archive. */
async function sourcesIn(name: string, content: Buffer, scratch: string): Promise<Files | undefined> {
  const ending = archiveEnding(name);
  if (ending === undefined) return undefined;
  const copy = join(scratch, `beside${ending}`);
  writeFileSync(copy, content);
  const sources = new Map<string, Buffer>();
  let entries = 0;
  let bytes = 0;
  const receive = async (entry: ArchiveEntry): Promise<void> => {
    const isOwn = entry.kind === 'file' && !entry.name.split('/').some((each) => IGNORED_FOLDERS.has(each));
    const isSource = isOwn && SOURCE.test(entry.name);
    if (isSource) bytes += entry.sizeBytes;
    if (++entries > FILES_MAX || bytes > SOURCE_BYTES_MAX || (isOwn && isArchive(entry.name))) throw new TooLarge();
    if (isSource) sources.set(entry.name, await buffer(entry.content()));
  };
  const read = ending === '.zip' ? readZip : readTar;
  return read(copy, receive, { totalBytes: BYTES_MAX, files: FILES_MAX }).then(
    () => sources,
    () => undefined,
  );
}
