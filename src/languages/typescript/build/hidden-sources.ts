import { readFileSync } from 'node:fs';
import { basename, relative, sep } from 'node:path';
import { firstNames } from '../../../base/first-names.ts';
import { folderTree } from '../../../runner/submission/folder-tree.ts';
import { orNothing } from '../../../runner/submission/or-nothing.ts';

const TOLD_MAX = 3;

const textOf = (path: string): string => orNothing(() => readFileSync(path, 'utf8')) ?? '';
const wayTo = (path: string, folder: string): string => relative(folder, path).replaceAll(sep, '/');

/** A note if an import such as `./vote.js` gets a compiled file, so that edits of the `vote.ts` beside it have no effect. */
export function hiddenSourceNotes(folder: string): string[] {
  const { files } = folderTree(folder);
  const sources = new Set(files.filter((path) => /\.[cm]?ts$/.test(path)));
  const compiled = files.filter((path) => path.endsWith('js') && sources.has(path.replace(/js$/, 'ts')));
  if (compiled.length === 0) return [];
  const imported = new Set([...sources].flatMap((path) => textOf(path).match(/(?<=\/)[^/'"\n]+js(?=['"])/g) ?? []));
  const used = compiled.filter((path) => imported.has(basename(path))).map((path) => wayTo(path, folder));
  if (used.length === 0) return [];
  const names = firstNames(used.sort(), TOLD_MAX).join(', ');
  return [
    `imports of ${names} get the JavaScript file instead of the TypeScript file beside it; if it is compiled output, delete it`,
  ];
}
