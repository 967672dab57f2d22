import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { writeWhole } from '../../base/write-whole.ts';
import { orNothing } from './or-nothing.ts';

/** Each running command lists the builds that it uses in a file of the cache, so that no other command removes them. */

const PINS = /^pins-(\d+)$/;

const written = new Set<string>();

/** Replaces the list of this process. A cache that is read-only loses nothing anyway. */
export function writePins(folder: string, paths: Iterable<string>): void {
  const file = join(folder, `pins-${process.pid}`);
  if (written.size === 0) process.once('exit', removePins);
  written.add(file);
  orNothing(() => writeWhole(file, [...paths].map((path) => basename(path)).join('\n')));
}

export function removePins(): void {
  for (const file of written) orNothing(() => rmSync(file));
  written.clear();
  process.off('exit', removePins);
}

/** The paths that other commands need, including their lists. A suspended command is still running. */
export function pinnedByOthers(folder: string): Set<string> {
  const names = readdirSync(folder).flatMap((name) => {
    const pid = Number(PINS.exec(name)?.[1]);
    if (!pid || pid === process.pid || !orNothing(() => process.kill(pid, 0))) return [];
    return [name, ...(orNothing(() => readFileSync(join(folder, name), 'utf8').split('\n')) ?? [])];
  });
  return new Set(names.map((name) => join(folder, name)));
}
