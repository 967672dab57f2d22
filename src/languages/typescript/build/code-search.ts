import { readFileSync } from 'node:fs';
import { basename, extname, posix, relative, sep } from 'node:path';
import { groupBy } from '../../../base/group-by.ts';
import { modulePlaces } from '../../../runner/config/module-places.ts';
import { folderTree } from '../../../runner/submission/folder-tree.ts';
import { entryCalled } from '../../../runner/submission/lab-entries.ts';
import { orNothing } from '../../../runner/submission/or-nothing.ts';
import { SCRIPT_IMPORT } from '../../../runner/submission/script-import.ts';
import type { LabEntry } from '../../../testkit/lab-test/lab-entry.ts';
import type { CodeSearch } from '../../language-support.ts';
import { hiddenSourceNotes } from './hidden-sources.ts';
import { changedModules, locateEntry, mayBeSolution } from './locate.ts';

const SCRIPT = /(?<!\.d|\.test|\.scenario)\.[cm]?[jt]sx?$/;
/** An import may leave out or change the extension, and may name a folder for its index. */
const ENDING = /(\/index)?(\.([cm]?[jt]sx?|json))?$/;

export const SCRIPT_SEARCH: CodeSearch = {
  isSource: (path) => /\.[cm]?[jt]sx?$/.test(path),
  hasLab: (folder, lab, entries) => modulesOf(folder, [lab], entries).length > 0,
  begunFiles: changedModules,
  misnamedFiles: otherwiseNamed,
  builtFiles: (texts, labs, { folder, entries }) => scriptsOf(texts, modulesOf(folder, labs, entries)),
  warningsOn: hiddenSourceNotes,
};

function modulesOf(folder: string, labs: readonly LabEntry[], configured: Readonly<Record<string, string>>): string[] {
  const places = modulePlaces(folder, configured);
  return labs
    .flatMap((lab) => orNothing(() => locateEntry(places.folder, lab, places.entries[lab.name])) ?? [])
    .map((path) => relative(folder, path).replaceAll(sep, '/'));
}

function scriptsOf(texts: ReadonlyMap<string, string>, modules: readonly string[]): string[] | undefined {
  const byStem = groupBy([...texts.keys()], (path) => `/${path}`.replace(ENDING, ''));
  const found = new Set(modules);
  for (const path of found) {
    for (const name of texts.get(path)?.match(SCRIPT_IMPORT) ?? []) {
      if (/^(labs($|\/)|node:)/.test(name)) continue;
      // It may be an alias for one of the student's files.
      if (!name.startsWith('.')) return undefined;
      const stem = posix.resolve('/', posix.dirname(path), name).replace(/\/$/, '').replace(ENDING, '');
      for (const file of byStem.get(stem) ?? []) found.add(file);
    }
  }
  return found.size === 0 ? undefined : [...found];
}

/** The scripts that export all that a lab needs. Several of our labs have the same exports. */
function otherwiseNamed(folder: string, lab: LabEntry): string[] {
  const isOfOtherLab = (file: string) => (entryCalled(basename(file, extname(file)))?.name ?? lab.name) !== lab.name;
  const exportOf = (name: string) =>
    new RegExp(String.raw`\bexports?\b(?:[ \w]{0,40} |\.|[\s=]{0,9}\{[^}]{0,2000}\b)${name}\b`);
  return folderTree(folder).files.filter((file) => {
    if (!SCRIPT.test(file) || isOfOtherLab(file)) return false;
    const text = orNothing(() => readFileSync(file, 'utf8')) ?? '';
    return lab.exports.every((name) => exportOf(name).test(text)) && mayBeSolution(file, lab);
  });
}
