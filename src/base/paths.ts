import { existsSync, realpathSync } from 'node:fs';
import { isAbsolute, relative, resolve, sep } from 'node:path';

/** A path as people know it: relative to a folder, or absolute where it lies outside of that. */
export function shownPath(path: string, from: string = process.cwd()): string {
  const short = relative(from, path);
  return short.startsWith('..') ? path : short || '.';
}

/** Tells whether the way from a folder to a path begins by leaving the folder. Links are not followed. */
export function isOutside(folder: string, path: string): boolean {
  const way = relative(folder, path);
  // On Windows, the way to another drive is absolute.
  return way.split(sep)[0] === '..' || isAbsolute(way);
}

/** Tells whether a path leads into a package that npm has installed. */
export function isInPackage(path: string): boolean {
  return path.split(sep).includes('node_modules');
}

/** An absolute path without links, in the letter case of the disk. A path to nothing is only made absolute. */
export function realPath(path: string): string {
  // Plain `realpathSync` keeps the letter case that was typed.
  return existsSync(path) ? realpathSync.native(path) : resolve(path);
}
