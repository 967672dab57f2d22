import { readdirSync } from 'node:fs';
import { join, posix } from 'node:path';

/** An empty file that keeps its folder wherever a handout is copied file by file. No test sees it. */
export const PLACEHOLDER = '.labs-keep';

/** The folders of tools and of other modules, and the output of MIT's tests. */
const UNKEPT = /^(\.|mr-tmp|(vendor|node_modules|__MACOSX)$)/;

/** A placeholder for each folder that has nothing but dot files, such as `.gitkeep`. Paths are relative to the top. */
export function placeholdersBelow(top: string, way = ''): [path: string, content: Buffer][] {
  const entries = readdirSync(join(top, way), { withFileTypes: true });
  if (entries.every(({ name }) => name.startsWith('.'))) return [[posix.join(way, PLACEHOLDER), Buffer.alloc(0)]];
  return entries
    .filter((entry) => entry.isDirectory() && !UNKEPT.test(entry.name))
    .flatMap(({ name }) => placeholdersBelow(top, posix.join(way, name)));
}
