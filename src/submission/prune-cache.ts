import { readdirSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const DAY_MS = 86_400_000;
/** A bundle that nobody has used for so long is of code that has changed since. */
const UNUSED_MS = 30 * DAY_MS;
const MARK = 'pruned';
/** Files beyond this size are removed. A compiled submission in Go has about 5 MB. */
export const FILES_BYTES_MAX = 500_000_000;
/** A command may still read a file that it has used so recently. */
const IN_USE_MS = 3_600_000;

/**
 * Removes the files that were used least recently until the others fit, and what nobody has used for a month. For the
 * latter it looks once a day at the most, as the time of a mark in the folder says.
 *
 * @param nowMs real time.
 */
export function pruneCache(folder: string, nowMs: number, bytesMax: number = FILES_BYTES_MAX): void {
  try {
    removeExcess(folder, nowMs, bytesMax);
    const mark = join(folder, MARK);
    if (nowMs - usedAtMs(mark) < DAY_MS) return;
    writeFileSync(mark, '');
    for (const name of readdirSync(folder)) {
      const path = join(folder, name);
      if (nowMs - usedAtMs(path) > UNUSED_MS) rmSync(path, { recursive: true, force: true });
    }
  } catch {
    // A cache that is read-only stays as it is.
  }
}

function removeExcess(folder: string, nowMs: number, bytesMax: number): void {
  const files = readdirSync(folder).flatMap((name) => {
    const stats = statSync(join(folder, name), { throwIfNoEntry: false });
    return stats?.isFile() ? { name, bytes: stats.size, usedMs: stats.mtimeMs } : [];
  });
  let keptBytes = 0;
  for (const { name, bytes, usedMs } of files.sort((a, b) => b.usedMs - a.usedMs)) {
    keptBytes += bytes;
    if (keptBytes > bytesMax && nowMs - usedMs > IN_USE_MS) rmSync(join(folder, name), { force: true });
  }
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
  bytesMax: number = FILES_BYTES_MAX,
): void {
  for (const path of paths) setUsedAt([path], new Date(nowMs - IN_USE_MS - 1_000));
  removeExcess(folder, nowMs, bytesMax);
}

/** Of the files whose names begin alike, keeps so many: those that were used last. */
export function removeOlder(folder: string, prefix: string, kept: number): void {
  const files = readdirSync(folder)
    .filter((name) => name.startsWith(prefix))
    .map((name) => join(folder, name))
    .map((path) => ({ path, usedMs: statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 }))
    .sort((a, b) => b.usedMs - a.usedMs);
  for (const { path } of files.slice(kept)) rmSync(path, { force: true });
}

/** Tells {@link pruneCache} that files or folders are still needed. */
export function markUsed(...paths: string[]): void {
  setUsedAt(paths, new Date());
}

function setUsedAt(paths: readonly string[], time: Date): void {
  try {
    for (const path of paths) utimesSync(path, time, time);
  } catch {
    // Somebody else's cache: its owner prunes it.
  }
}

/** Another process may have removed it meanwhile: then it was never used. */
export function usedAtMs(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Number.NEGATIVE_INFINITY;
}
