// The labs that a submission lacks where grading looks for them, and the files that may have their code.

import { existsSync, readFileSync } from 'node:fs';
import { basename, extname, join, relative, sep } from 'node:path';
import { isOutside, realPath } from '../../base/paths.ts';
import { findSubmission } from '../../languages/find-submission.ts';
import { isBegunGoFile } from '../../languages/go/build/begun-files.ts';
import { findLabTree, folderOf } from '../../languages/go/build/go-target.ts';
import { hasLabPackage } from '../../languages/go/build/own-lab/lab-package.ts';
import { changedModules, locateEntry, mayBeSolution } from '../../languages/typescript/build/locate.ts';
import { modulePlaces } from '../../runner/config/module-places.ts';
import { folderTree } from '../../runner/submission/folder-tree.ts';
import { entryCalled } from '../../runner/submission/lab-entries.ts';
import { orNothing } from '../../runner/submission/or-nothing.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import type { GradeSpec } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { IGNORED_FOLDERS } from './submission-files.ts';

export type StubFacts = Pick<ClassEntry, 'stubs' | 'absentLabs' | 'strayModules'>;

const SCRIPT = /(?<!\.d|\.test|\.scenario)\.[cm]?[jt]sx?$/;

/**
 * The labs that are still stubs or have no code in a folder that was handed in, and their code elsewhere in that folder.
 *
 * @param configured lab → its module, as the course's config names it.
 * @param courseLabs all labs of the course, also those that are not graded. The code of one is not taken for another's.
 */
export function stubsIn(
  path: string,
  labs: readonly LabEntry[],
  configured: GradeSpec['entries'],
  courseLabs: readonly LabEntry[] = labs,
): StubFacts {
  const folder = realPath(path);
  const stubs = labs.filter((lab) => configured[lab.name] === undefined && isStubIn(folder, lab));
  const absent = labs.filter((lab) => !lab.standalone && !stubs.includes(lab) && !hasLab(folder, lab, configured));
  const strays = [
    ...[...stubs, ...absent].flatMap((lab) => [
      ...changedModules(folder, lab),
      ...begunGoFiles(folder, lab, courseLabs),
    ]),
    ...absent.flatMap((lab) => otherwiseNamed(folder, lab)),
  ]
    .map((file) => relative(folder, file).replaceAll(sep, '/'))
    .filter((way) => !way.split('/').some((name) => IGNORED_FOLDERS.has(name)));
  return {
    ...(stubs.length > 0 && { stubs: stubs.map(({ name }) => name) }),
    ...(absent.length > 0 && { absentLabs: absent.map(({ name }) => name) }),
    ...(strays.length > 0 && { strayModules: [...new Set(strays)] }),
  };
}

function isStubIn(folder: string, lab: LabEntry): boolean {
  return orNothing(() => findSubmission(folder, { isHandedIn: true }).stubOf?.(lab)) !== undefined;
}

function hasLab(folder: string, lab: LabEntry, configured: GradeSpec['entries']): boolean {
  const places = modulePlaces(folder, configured);
  if (orNothing(() => locateEntry(places.folder, lab, places.entries[lab.name])) !== undefined) return true;
  const labTree = findLabTree(folder);
  if (hasLabPackage(labTree?.root ?? folder, lab)) return existsSync(join(labTree?.moduleFolder ?? folder, 'go.mod'));
  const own = labTree && folderOf(labTree, lab.name);
  if (labTree === undefined || own === undefined) return false;
  return begunGoFiles(join(labTree.root, own), lab).some((file) => !isOutside(folder, file));
}

function begunGoFiles(folder: string, lab: LabEntry, courseLabs?: readonly LabEntry[]): string[] {
  return folderTree(folder).files.filter(
    (file) => file.endsWith('.go') && isBegunGoFile(file, textOf(file), lab, courseLabs),
  );
}

/** The scripts that export all that a lab needs. Several of our labs have the same exports. */
function otherwiseNamed(folder: string, lab: LabEntry): string[] {
  const isOfOtherLab = (file: string) => (entryCalled(basename(file, extname(file)))?.name ?? lab.name) !== lab.name;
  const exportOf = (name: string) =>
    new RegExp(String.raw`\bexports?\b(?:[ \w]{0,40} |\.|[\s=]{0,9}\{[^}]{0,2000}\b)${name}\b`);
  return folderTree(folder).files.filter((file) => {
    if (!SCRIPT.test(file) || isOfOtherLab(file)) return false;
    const text = textOf(file);
    return lab.exports.every((name) => exportOf(name).test(text)) && mayBeSolution(file, lab);
  });
}

function textOf(file: string): string {
  return orNothing(() => readFileSync(file, 'utf8')) ?? '';
}
