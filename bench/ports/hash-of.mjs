import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export function hashOf(...facts) {
  return createHash('sha256').update(JSON.stringify(facts)).digest('hex').slice(0, 12);
}

/** A hash of the names and the contents of the source files in some folders below `top`. */
export function hashOfFiles(top, folders) {
  const paths = folders.flatMap((folder) =>
    readdirSync(join(top, folder), { recursive: true }).map((path) => join(folder, path)),
  );
  const sources = paths.filter((path) => /\.(go|c?js|sh)$/.test(path)).sort();
  return hashOf(sources.map((path) => [path, hashOf(readFileSync(join(top, path), 'utf8'))]));
}

/** The programs, and the Go code that they link with a solution. Up to 0.13.0, that code was in `src/sdk/go`. */
const OF_BUILD = ['dist', 'src/languages/go/guest', 'src/languages/go/release/guest', 'src/sdk/go'];

/** @param {string} clone a built clone of labs, of any version. */
export function hashOfBuild(clone) {
  const folders = OF_BUILD.filter((folder) => folder === 'dist' || existsSync(join(clone, folder)));
  return hashOfFiles(clone, folders);
}
