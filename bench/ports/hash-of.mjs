import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export function hashOf(...facts) {
  return createHash('sha256').update(JSON.stringify(facts)).digest('hex').slice(0, 12);
}

/** A hash of the names and the contents of the source files in some folders below `top`. */
export function hashOfFiles(top, folders) {
  const paths = folders.flatMap((folder) =>
    readdirSync(join(top, folder), { recursive: true }).map((path) => join(folder, path)),
  );
  const sources = paths.filter((path) => /\.(go|js|sh)$/.test(path)).sort();
  return hashOf(sources.map((path) => [path, hashOf(readFileSync(join(top, path), 'utf8'))]));
}

/** @param {string} clone a built clone of labs. */
export const hashOfBuild = (clone) =>
  hashOfFiles(clone, ['dist', 'src/languages/go/guest', 'src/languages/go/release/guest']);
