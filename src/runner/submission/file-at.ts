import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { orNothing } from './or-nothing.ts';

/** The file at a path, or one whose path differs only by case: `Raft.ts` is found on every system. */
export function fileAt(path: string): string | undefined {
  const found = inCaseOfDisk(path);
  return existsSync(found) && statSync(found).isFile() ? found : undefined;
}

/** Follows a path as macOS and Windows do, whatever the case of its letters. Names that do not exist stay as they are. */
export function inCaseOfDisk(path: string): string {
  if (existsSync(path) || dirname(path) === path) return path;
  const [folder, name] = [inCaseOfDisk(dirname(path)), basename(path)];
  const names = (existsSync(folder) && orNothing(() => readdirSync(folder))) || [];
  const other = names.includes(name) ? name : names.sort().find((each) => folded(each) === folded(name));
  return join(folder, other ?? name);
}

/** An archive from macOS may have the accents of its names as separate characters. */
function folded(name: string): string {
  return name.normalize('NFC').toLowerCase();
}
