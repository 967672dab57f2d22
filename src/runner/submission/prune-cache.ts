import { lstatSync, readdirSync, readFileSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { orNothing } from './or-nothing.ts';
import { pinnedByOthers } from './pins.ts';

/** A compiled submission in Go has about 5 MB. A grader may need a dozen forms of Go's library, of 40 to 120 MB each. */
export const CACHE_BYTES_MAX = 1_500_000_000;
/** An entry that was marked so recently stays, even beyond the limit. A command that needs one for longer marks it again. */
export const IN_USE_MS = 3_600_000;
/** A bundle that nobody has used for a month is of code that has changed since. */
const UNUSED_MS = 30 * 86_400_000;
/** The file whose time is that of the last look through the cache. */
const MARK = 'pruned';
/** The file in a folder of compiled packages that names their Go. */
export const TOOLCHAIN_LABEL = 'toolchain';

/** Each folder in these is an entry of its own. */
export const GROUPS = {
  libraries: 'go-packages',
  modules: 'go-modules',
  compiledModules: 'go-module-packages',
} as const;

/** A file, or a folder that is removed as a whole. */
interface Entry {
  path: string;
  bytes: number;
  usedMs: number;
  toolchain: string | undefined;
}

/**
 * Keeps the cache within its limit, and removes what nobody has used for a month. It looks at most once in the time for which
 * new entries stay anyway.
 *
 * @param nowMs real time.
 */
export function pruneCache(folder: string, nowMs: number, bytesMax: number = CACHE_BYTES_MAX): void {
  // A cache that is read-only stays as it is.
  orNothing(() => {
    const mark = join(folder, MARK);
    const lastLookMs = usedAtMs(mark);
    if (Math.abs(nowMs - lastLookMs) < IN_USE_MS) return;
    writeFileSync(mark, '');
    // The time in which the whole cache has rested does not count. An autograder's image may be months old.
    const isOutdated = ({ usedMs }: Entry) => Math.min(lastLookMs, nowMs) - usedMs > UNUSED_MS;
    const kept: Entry[] = [];
    for (const entry of unpinnedEntries(folder)) if (!(isOutdated(entry) && remove(entry, nowMs))) kept.push(entry);
    removeExcess(kept, nowMs, bytesMax);
  });
}

/** The packages of another Go than the latest one in use go first, and then the entries that were used least recently. */
function removeExcess(entries: readonly Entry[], nowMs: number, bytesMax: number): void {
  const oldestFirst = entries.toSorted((a, b) => a.usedMs - b.usedMs);
  const latest = oldestFirst.findLast(({ toolchain }) => toolchain !== undefined)?.toolchain;
  const ofOtherGo = oldestFirst.filter(({ toolchain }) => toolchain !== undefined && toolchain !== latest);
  let bytes = entries.reduce((sum, entry) => sum + entry.bytes, 0);
  for (const entry of new Set([...ofOtherGo, ...oldestFirst])) {
    if (bytes > bytesMax && remove(entry, nowMs)) bytes -= entry.bytes;
  }
}

/** Returns false if the entry stays. */
function remove({ path }: Entry, nowMs: number): boolean {
  // Another command may have begun to use it since it was listed.
  if (nowMs - usedAtMs(path) <= IN_USE_MS) return false;
  const isRemoved = orNothing(() => {
    // Nobody must open a folder that is half removed.
    const aside = `${path}.${process.pid}.tmp`;
    renameSync(path, aside);
    rmSync(aside, { recursive: true, force: true });
    return true;
  });
  return isRemoved === true;
}

function unpinnedEntries(folder: string): Entry[] {
  const pinned = pinnedByOthers(folder);
  return entriesOf(folder).filter(({ path }) => !pinned.has(path));
}

/** What lies behind a link belongs to another cache. */
function entriesOf(folder: string): Entry[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isSymbolicLink() || entry.name === MARK) return [];
    if (entry.isDirectory() && Object.values<string>(GROUPS).includes(entry.name)) return entriesOf(path);
    const toolchain = entry.isDirectory()
      ? orNothing(() => readFileSync(join(path, TOOLCHAIN_LABEL), 'utf8'))
      : undefined;
    return orNothing(() => ({ path, bytes: sizeBytes(path), usedMs: statSync(path).mtimeMs, toolchain })) ?? [];
  });
}

/** The size of a file, or of all files below a folder. */
export function sizeBytes(path: string): number {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (!stats?.isDirectory()) return stats?.size ?? 0;
  return readdirSync(path).reduce((sum, name) => sum + sizeBytes(join(path, name)), 0);
}

/**
 * Ends this command's use of files, so that they go at once if the cache is too large. A class fills it within minutes.
 *
 * @param nowMs real time.
 */
export function releaseFiles(
  folder: string,
  paths: Iterable<string>,
  nowMs: number,
  bytesMax: number = CACHE_BYTES_MAX,
): void {
  for (const path of paths) setUsedAt([path], new Date(nowMs - IN_USE_MS - 1_000));
  removeExcess(unpinnedEntries(folder), nowMs, bytesMax);
}

/** Of the files whose names begin alike, keeps the `kept` that were used last, and those that other commands use. */
export function removeOlder(folder: string, prefix: string, kept: number): void {
  const files = readdirSync(folder)
    .filter((name) => name.startsWith(prefix))
    .map((name) => join(folder, name))
    .map((path) => ({ path, usedMs: statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 }))
    .sort((a, b) => b.usedMs - a.usedMs);
  if (files.length <= kept) return;
  const pinned = pinnedByOthers(folder);
  for (const { path } of files.slice(kept)) if (!pinned.has(path)) rmSync(path, { force: true });
}

/** Tells {@link pruneCache} that files or folders are still needed. */
export function markUsed(...paths: string[]): void {
  setUsedAt(paths, new Date());
}

function setUsedAt(paths: readonly string[], time: Date): void {
  // The cache may be somebody else's, whose owner prunes it.
  for (const path of paths) orNothing(() => utimesSync(path, time, time));
}

/** Another process may have removed it meanwhile: then it was never used. */
export function usedAtMs(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Number.NEGATIVE_INFINITY;
}
