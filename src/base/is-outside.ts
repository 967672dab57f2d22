import { relative } from 'node:path';

/** Tells whether the way from a folder to a path begins by leaving the folder. Links are not followed. */
export function isOutside(folder: string, path: string): boolean {
  return relative(folder, path).startsWith('..');
}
