/** An outline is all that `go list` reads. While it stays the same, Go finds the same packages, files and imports. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import { digestOf } from '../../../runner/submission/cache.ts';
import { folderTree, stampOfAll } from '../../../runner/submission/folder-tree.ts';
import { COMPILED } from './source-files.ts';
import type { Toolchain } from './toolchain.ts';

/** In a larger tree, it is quicker to ask Go. A handout has about 150 files and folders. */
const ENTRIES_MAX = 20_000;
const C_COMPILERS = ['gcc', 'clang', 'cc'];

/** A comment, a string, or a keyword that cannot come before an import. */
const TOKEN = /\/\/[^\n]*|\/\*[\s\S]*?(?:\*\/|$)|"(?:\\.|[^"\\\n])*"?|`[^`]*`?|\n(func|type|var|const)[ \t(]/g;

/** A Go file up to the keyword of its first declaration: the constraints, the package clause and the imports. */
export function headOf(text: string): string {
  for (const match of text.matchAll(TOKEN)) {
    if (match[1] !== undefined) return text.slice(0, match.index + match[0].length);
  }
  return text;
}

/** The part of a file that counts for the outline; undefined if the file may embed others. */
export function fileOutline(path: string, text: string): string | undefined {
  if (text.includes('//go:embed')) return undefined;
  // Go writes the `main` of a test binary from the functions of its tests, and from the comments in its examples.
  return path.endsWith('.go') && !path.endsWith('_test.go') ? headOf(text) : text;
}

/** A digest of a module's outline. Undefined if it has links, embedded files, other languages, or anything unreadable. */
export function moduleOutline(root: string, { identity, environment }: Toolchain): string | undefined {
  // Go enables C, and with it the tag `cgo`, if it finds a compiler.
  const paths = (environment.PATH ?? '').split(delimiter);
  const compilers = C_COMPILERS.filter((name) => paths.some((folder) => existsSync(join(folder, name))));
  try {
    const files = fileOutlines(root);
    return files && digestOf(identity, compilers.join(), ...files);
  } catch (error) {
    if (error instanceof Error && 'code' in error) return undefined;
    throw error;
  }
}

function fileOutlines(root: string): string[] | undefined {
  const folders = [root];
  const outlines: string[] = [];
  let count = 0;
  for (const folder of folders) {
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
      const { name } = entry;
      const path = join(folder, name);
      if (++count > ENTRIES_MAX || entry.isSymbolicLink()) return undefined;
      if (entry.isDirectory()) {
        if (name !== '.git') folders.push(path);
      } else if (name.endsWith('.go') || ['go.mod', 'go.sum', 'modules.txt'].includes(name)) {
        const outline = entry.isFile() ? fileOutline(path, readFileSync(path, 'latin1')) : undefined;
        if (outline === undefined) return undefined;
        outlines.push(path, outline);
      } else if (COMPILED.test(name) || name === 'default.pgo') return undefined;
    }
  }
  return outlines;
}

/** Returns a test of whether a module has been left alone since this call. Its outline misses a file that was away for a moment. */
export function watchModule(root: string): () => boolean {
  const stamp = () => stampOfAll(folderTree(root).files.filter((path) => COMPILED.test(basename(path))));
  const before = stamp();
  return () => stamp() === before;
}
