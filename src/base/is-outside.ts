import { isAbsolute, relative, sep } from 'node:path';

/** Tells whether the way from a folder to a path begins by leaving the folder. Links are not followed. */
export function isOutside(folder: string, path: string): boolean {
  const way = relative(folder, path);
  // On Windows, the way to another drive is absolute.
  return way.split(sep)[0] === '..' || isAbsolute(way);
}
