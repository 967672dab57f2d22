import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { isLeftover } from '../../base/is-leftover.ts';
import { isOutside, realPath } from '../../base/paths.ts';
import { orNothing } from '../../runner/submission/or-nothing.ts';
import { PICTURE } from './pictures-of.ts';

/** A lab's `stubs` or `solution`. Paths are relative to it, with slashes. */
export interface CodeFolder {
  /** What the lecturer has put there, with links followed. */
  files: Map<string, Buffer>;
  /** What tools have left there. */
  leftovers: string[];
  /** Links that lead to nothing, or to a folder above them. */
  brokenLinks: string[];
}

/** A folder that does not exist is empty. */
export function readCodeFolder(top: string): CodeFolder {
  const found: CodeFolder = { files: new Map(), leftovers: [], brokenLinks: [] };
  const read = (folder: string, above: readonly string[]): void => {
    const entered = [...above, realPath(join(top, folder))];
    for (const name of readdirSync(join(top, folder)).sort()) {
      const [way, path] = [posix.join(folder, name), join(top, folder, name)];
      const stats = orNothing(() => statSync(path));
      if (isLeftover(name)) found.leftovers.push(way);
      else if (stats === undefined || entered.some((each) => !isOutside(realPath(path), each)))
        found.brokenLinks.push(way);
      else if (stats.isDirectory()) read(way, entered);
      else {
        const bytes = stats.isFile() ? readFileSync(path) : undefined;
        if (bytes === undefined || isOpaque(way, bytes)) found.leftovers.push(way);
        else found.files.set(way, bytes);
      }
    }
  };
  if (orNothing(() => statSync(top))?.isDirectory()) read('', []);
  return found;
}

/** Nobody sees what an archive or a compiled program contains. */
function isOpaque(way: string, bytes: Buffer): boolean {
  return bytes.includes(0) && !PICTURE.test(way) && !way.split('/').includes('testdata');
}
