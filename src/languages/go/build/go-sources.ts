import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert } from '../../../base/assert.ts';
import { filesBelow } from '../../../base/files-below.ts';
import { packagePath } from '../../../base/package-path.ts';

export const GO_SOURCES = packagePath('src', 'languages', 'go', 'guest');

let texts: (readonly [path: string, text: string])[] | undefined;

/** The texts of the files below a folder of our Go code, by their paths relative to that folder. */
export function goSources(folder = ''): ReadonlyMap<string, string> {
  texts ??= filesBelow(GO_SOURCES).map((path) => [path, readFileSync(join(GO_SOURCES, path), 'utf8')]);
  const prefix = folder && `${folder}/`;
  const files = texts.filter(([path]) => path.startsWith(prefix));
  assert(files.length > 0, `our Go code has no folder '${folder}'`);
  return new Map(files.map(([path, text]) => [path.slice(prefix.length), text]));
}
