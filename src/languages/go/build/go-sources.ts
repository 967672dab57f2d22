import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert } from '../../../base/assert.ts';
import { filesBelow } from '../../../base/files-below.ts';
import { packagePath } from '../../../base/package-path.ts';
import { remembered } from '../../../base/remembered.ts';

export const GO_SOURCES = packagePath('src', 'languages', 'go', 'guest');
/** Our files that join the packages of Go's own library. */
export const LIBRARY_SOURCES = packagePath('src', 'languages', 'go', 'release', 'guest');

const textsBelow = remembered((top: string) =>
  filesBelow(top).map((path) => [path, readFileSync(join(top, path), 'utf8')] as const),
);

/** The texts of the files below a folder of our Go code, by their paths relative to that folder. */
export function goSources(folder = '', top: string = GO_SOURCES): ReadonlyMap<string, string> {
  const prefix = folder && `${folder}/`;
  const files = textsBelow(top).filter(([path]) => path.startsWith(prefix));
  assert(files.length > 0, `our Go code has no folder '${folder}'`);
  return new Map(files.map(([path, text]) => [path.slice(prefix.length), text]));
}
