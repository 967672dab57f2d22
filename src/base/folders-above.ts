import { dirname } from 'node:path';

/** The folders above a path, from the nearest one to the top. */
export function foldersAbove(path: string): string[] {
  const parent = dirname(path);
  return parent === path ? [] : [parent, ...foldersAbove(parent)];
}
