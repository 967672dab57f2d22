import { rmSync } from 'node:fs';
import { sep } from 'node:path';
import { realPath } from '../../base/paths.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';

const folders = new Set<string>();

/**
 * A temporary folder for code of which no copy may stay, such as the staff's solution. The builds and the copies of that code
 * are stored there too, and not in the cache.
 */
export class PrivateFolder {
  readonly path: string;

  constructor(prefix: string) {
    this.path = realPath(temporaryFolder(prefix));
    folders.add(this.path);
  }

  remove(): void {
    folders.delete(this.path);
    rmSync(this.path, { recursive: true, force: true });
  }
}

/** The private folder in which a real path lies; undefined for any other path. */
export function privateFolderOf(path: string): string | undefined {
  return [...folders].find((folder) => path.startsWith(folder + sep));
}
