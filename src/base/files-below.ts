import { readdirSync } from 'node:fs';
import { join, posix } from 'node:path';

/** The ordinary files below a folder, relative to it, with slashes and in order. Links and version control are left out. */
export function filesBelow(top: string, way = ''): string[] {
  return readdirSync(join(top, way), { withFileTypes: true })
    .filter(({ name }) => name !== '.git' && name !== 'node_modules')
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = posix.join(way, entry.name);
      if (entry.isDirectory()) return filesBelow(top, path);
      return entry.isFile() ? path : [];
    });
}
