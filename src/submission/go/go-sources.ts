/**
 * Our Go code, by edition. A released edition has a list of its files with their hashes, `editions/go-N.txt`. A file that has
 * changed since is preserved in `editions/go-N`, for the last edition that had it. All other files come from `src/sdk/go`.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert } from '../../base/assert.ts';
import { filesBelow } from '../../base/files-below.ts';
import { packagePath } from '../../base/package-path.ts';
import { remembered } from '../../base/remembered.ts';

export const GO_SOURCES = packagePath('src', 'sdk', 'go');
export const GO_EDITIONS = packagePath('editions');

interface ReleasedEdition {
  edition: number;
  /** Path, with slashes → the hash that git gives the file's content. */
  hashes: ReadonlyMap<string, string>;
}

/** The oldest first. */
export function releasedEditions(): ReleasedEdition[] {
  return readdirSync(GO_EDITIONS)
    .flatMap((name) => {
      const edition = /^go-(\d+)\.txt$/.exec(name)?.[1];
      if (edition === undefined) return [];
      const lines = [...readFileSync(join(GO_EDITIONS, name), 'utf8').matchAll(/^([\da-f]+) (.+)$/gm)];
      return { edition: Number(edition), hashes: new Map(lines.map(([, hash = '', path = '']) => [path, hash])) };
    })
    .sort((a, b) => a.edition - b.edition);
}

/** The place for a file of a released edition, once `src/sdk/go` no longer has it. */
export function preservedPath(released: readonly ReleasedEdition[], path: string, hash: string): string {
  const last = released.findLast(({ hashes }) => hashes.get(path) === hash);
  assert(last !== undefined, `no edition has ${path} with the hash ${hash}`);
  return join(GO_EDITIONS, `go-${last.edition}`, path);
}

/** Each path of an edition's Go code → the file that is read for it. */
export function locateGoSources(edition: number): Map<string, string> {
  const released = releasedEditions();
  const hashes = released.find((each) => each.edition === edition)?.hashes;
  if (hashes === undefined) return new Map(filesBelow(GO_SOURCES).map((path) => [path, join(GO_SOURCES, path)]));
  return new Map(
    [...hashes].map(([path, hash]) => {
      const preserved = preservedPath(released, path, hash);
      return [path, existsSync(preserved) ? preserved : join(GO_SOURCES, path)];
    }),
  );
}

const textsOf = remembered((edition: number) =>
  [...locateGoSources(edition)].map(([path, file]) => [path, readFileSync(file, 'utf8')] as const),
);

/**
 * The texts of the files below a folder of an edition's Go code, by their paths relative to that folder.
 *
 * @throws if the edition lacks the folder.
 */
export function goSources(edition: number, folder = ''): ReadonlyMap<string, string> {
  const prefix = folder && `${folder}/`;
  const files = textsOf(edition).filter(([path]) => path.startsWith(prefix));
  assert(files.length > 0, `the Go code of edition ${edition} has no folder '${folder}'`);
  return new Map(files.map(([path, text]) => [path.slice(prefix.length), text]));
}
