import { join, parse, relative } from 'node:path';
import { isOutside, realPath } from '../../base/paths.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';

/** One version of the repository's files. */
export interface Tree {
  /** The place in this tree of the folder in which the command was started. */
  workingFolder: string;
  /** The place in this tree of an absolute path of the checkout. */
  pathOf(checkoutPath: string): string;
  /** The inverse of `pathOf`. A path outside of the tree stays as it is. */
  checkoutPathOf(path: string): string;
  /** The same for all paths in a text. */
  withCheckoutPaths(text: string): string;
}

/** The files on the disk, with any uncommitted edits. */
export function checkoutTree(): Tree {
  return {
    workingFolder: process.cwd(),
    pathOf: (path) => path,
    checkoutPathOf: (path) => path,
    withCheckoutPaths: (text) => text,
  };
}

/** An empty tree that lasts as long as this process. It repeats whole paths, so that a config's `../staff` stays inside it. */
export function temporaryTree(): Tree {
  const folder = realPath(temporaryFolder('labs-tree-'));
  const { root } = parse(process.cwd());
  const pathOf = (path: string): string => join(folder, relative(root, path));
  return {
    workingFolder: pathOf(process.cwd()),
    pathOf,
    checkoutPathOf: (path) => (isOutside(folder, path) ? path : join(root, relative(folder, path))),
    withCheckoutPaths: (text) => text.replaceAll(folder, ''),
  };
}
