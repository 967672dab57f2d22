import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { groupBy } from '../../../base/group-by.ts';
import { isOutside } from '../../../base/paths.ts';
import { folderTree } from '../../../runner/submission/folder-tree.ts';
import { orNothing } from '../../../runner/submission/or-nothing.ts';
import type { LabEntry } from '../../../testkit/lab-test/lab-entry.ts';
import type { CodeSearch } from '../../language-support.ts';
import { isBegunGoFile } from './begun-files.ts';
import { findLabTree, folderOf } from './go-target.ts';
import { hasLabPackage } from './own-lab/lab-package.ts';

const GO_IMPORT = /(?<=")[\w./-]{1,400}(?=")/g;

export const GO_SEARCH: CodeSearch = { isSource, hasLab, begunFiles, builtFiles };

function isSource(path: string): boolean {
  return /(?<!_test)\.go$/.test(path);
}

function hasLab(folder: string, lab: LabEntry): boolean {
  const labTree = findLabTree(folder);
  if (hasLabPackage(labTree?.root ?? folder, lab)) return existsSync(join(labTree?.moduleFolder ?? folder, 'go.mod'));
  const own = labTree && folderOf(labTree, lab.name);
  if (labTree === undefined || own === undefined) return false;
  return begunFiles(join(labTree.root, own), lab).some((file) => !isOutside(folder, file));
}

function begunFiles(folder: string, lab: LabEntry, courseLabs?: readonly LabEntry[]): string[] {
  const textOf = (file: string): string => orNothing(() => readFileSync(file, 'utf8')) ?? '';
  return folderTree(folder).files.filter(
    (file) => file.endsWith('.go') && isBegunGoFile(file, textOf(file), lab, courseLabs),
  );
}

/** A lab's package is called like the lab, since 2025 with a 1 behind. */
function builtFiles(texts: ReadonlyMap<string, string>, labs: readonly LabEntry[]): string[] | undefined {
  const sources = [...texts.keys()].filter(isSource);
  const packages = groupBy(sources, (path) => posix.basename(posix.dirname(path)).replace(/1$/, ''));
  const names = new Set(labs.map(({ name }) => (name === 'mapreduce' ? 'mr' : name.replace(/1$/, ''))));
  if (![...names].every((name) => packages.has(name))) return undefined;
  for (const name of names) {
    for (const path of packages.get(name) ?? []) {
      const imports = texts.get(path)?.match(GO_IMPORT) ?? [];
      for (const each of imports) if (each.includes('/')) names.add(posix.basename(each).replace(/1$/, ''));
    }
  }
  return [...names].flatMap((name) => packages.get(name) ?? []);
}
