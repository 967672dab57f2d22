import { lstatSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { orElse } from '../../../base/or-else.ts';
import { goFiles } from './source-files.ts';

/** Our own packages take the place of these. */
const OF_TESTER = /^(labrpc|labgob|tester1|kvtest1)(\/|$)/;

/** Comments and literals. One without an end matches, too, so that no text is read twice. */
export const TOKENS = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|"(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?|`[^`]*`?/g;
/** A longer file is a table, and no code of a student. */
const FILE_BYTES_MAX = 1_000_000;

/** The folders that a package may import, directly or through the module's other packages. Not all of them exist. */
export function foldersImportedFrom(root: string, folder: string): ReadonlySet<string> {
  return walkImports(root, [folder]).folders;
}

/** The files of a package, and of the module's packages that it imports, without comments. */
export function sourcesFrom(root: string, starts: readonly string[]): string[] {
  return walkImports(root, starts).texts;
}

function walkImports(root: string, starts: readonly string[]): { folders: Set<string>; texts: string[] } {
  const folders = new Set(starts);
  const texts: string[] = [];
  for (const folder of folders) {
    if (OF_TESTER.test(folder) || folder.startsWith('..') || !statOf(join(root, folder))?.isDirectory()) continue;
    for (const file of goFiles(join(root, folder))) {
      const stats = statOf(join(root, folder, file));
      if (file.endsWith('_test.go') || !stats?.isFile() || stats.size > FILE_BYTES_MAX) continue;
      const whole = readFileSync(join(root, folder, file), 'utf8').replaceAll('\r', '');
      const text = whole.replaceAll(TOKENS, (token) => (token.startsWith('/') ? ' ' : token));
      texts.push(text);
      for (const imported of foldersImportedBy(folder, text)) folders.add(imported);
    }
  }
  return { folders, texts };
}

export function foldersImportedBy(folder: string, text: string): string[] {
  return importsOf(text).flatMap(({ path }) => {
    const names = posix.join(path.startsWith('.') ? folder : '', path).split('/');
    // Any beginning of the path may be the module's name.
    return names.map((_, from) => names.slice(from).join('/'));
  });
}

export function statOf(path: string) {
  return orElse(() => lstatSync(path, { throwIfNoEntry: false }), undefined);
}

export interface Import {
  path: string;
  isRenamed: boolean;
}

export function importsOf(text: string): Import[] {
  const [head = ''] = text.split(/^(?:func|type|var|const)\b/m, 1);
  const specs = head.replaceAll(/\bimport\b/g, '').matchAll(/([\w.] {0,9})?["`]([\w./~-]{1,200})["`]/g);
  return [...specs].map(([, name, path = '']) => ({ path, isRenamed: name !== undefined }));
}
