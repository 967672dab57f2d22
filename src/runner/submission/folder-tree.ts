import { type Dirent, readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { orNothing } from './or-nothing.ts';

/** A folder may be anything, such as somebody's home. A handout has about 150 files and folders. */
const ENTRIES_MAX = 20_000;
const NOT_ENTERED = /^(\.git|node_modules)$/;

/** What lies below a folder. Paths are absolute, and no link is followed. */
export interface FolderTree {
  /** The top comes first, and each folder before those in it. */
  folders: string[];
  files: string[];
  /** Links, devices, and the folders that were not entered. */
  others: string[];
}

/** Whatever is removed meanwhile, or may not be read, is left out. */
export function folderTree(top: string, enters: (folder: string) => boolean = () => true): FolderTree {
  const tree: FolderTree = { folders: [top], files: [], others: [] };
  const kindOf = (entry: Dirent, path: string): keyof FolderTree => {
    if (entry.isFile()) return 'files';
    const hasRoom = tree.folders.length + tree.files.length < ENTRIES_MAX;
    return entry.isDirectory() && hasRoom && !NOT_ENTERED.test(entry.name) && enters(path) ? 'folders' : 'others';
  };
  for (const folder of tree.folders) {
    for (const entry of orNothing(() => readdirSync(folder, { withFileTypes: true })) ?? []) {
      const path = join(folder, entry.name);
      tree[kindOf(entry, path)].push(path);
    }
  }
  return tree;
}

/** A text that changes whenever a file or folder does, even if the change is undone. No editor can set the change time back. */
export function stampOf(path: string): string {
  const stats = orNothing(() => statSync(path));
  return stats === undefined ? '' : `${stats.ino} ${stats.size} ${stats.ctimeMs}`;
}

/** The same for some files together. It includes their folders, in which another file may have come and gone. */
export function stampOfAll(files: readonly string[]): string {
  return [...files, ...new Set(files.map((path) => dirname(path)))].map(stampOf).join();
}
