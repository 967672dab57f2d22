import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { filesBelow } from '../../base/files-below.ts';
import { shownPath } from '../../base/paths.ts';
import { LANGUAGES } from '../../languages/list.ts';
import { entryCalled } from '../../runner/submission/lab-entries.ts';
import { folderFor } from '../../runner/submission/languages.ts';
import type { Language } from '../../sdk/lab.ts';
import type { DeclaredLab } from '../../testkit/lab-test/user-scenario.ts';
import { isSameFile, obstacleTo } from './replace-files.ts';
import { ourLabsIn, type StudentWorkspace } from './student-workspace.ts';

/** A workspace gets this file from `labs`, and not from a lab. */
const DECLARATIONS = 'lab/lab.go';
/** All labs in Go share these. */
export const OF_MODULE = ['go.mod', 'go.sum', DECLARATIONS];

export function stubsOf(lab: string, language: Language): string {
  return join(folderFor(lab, language), 'stubs');
}

/**
 * Sorts a lab's stubs into those that a workspace lacks, and those that are new or have changed, but whose place is taken.
 * A stub that the student has had, and has removed, does not come back.
 *
 * @param before the workspace's copy of the stubs, if it has the lab already.
 */
export function stubsToAdd(
  stubs: string,
  before: string | undefined,
  { codeFolder, labTree }: StudentWorkspace,
): { absent: string[]; kept: string[] } {
  const had = (way: string): boolean => before !== undefined && existsSync(join(before, way));
  const isNews = (way: string): boolean =>
    ![before ?? [], codeFolder].flat().some((folder) => isSameFile(join(stubs, way), join(folder, way)));
  const all = filesBelow(stubs).filter((way) => way !== DECLARATIONS && !(labTree && OF_MODULE.includes(way)));
  const absent = all.filter((way) => !had(way) && obstacleTo(codeFolder, way) === undefined);
  return { absent, kept: all.filter((way) => !absent.includes(way) && !OF_MODULE.includes(way) && isNews(way)) };
}

/**
 * A copy of an earlier lab's code among the stubs would give its solution away.
 *
 * @param ways the files below `stubs` that students get.
 * @param others the stubs of the workspace's other labs.
 * @throws LabsError if one of them is a file of another lab.
 */
export function checkStubs(
  { stubs, ways }: { stubs: string; ways: readonly string[] },
  { name, buildsOn = [] }: DeclaredLab,
  others: readonly string[],
  { labTree, course }: StudentWorkspace,
): void {
  const isOf = (lab: string, way: string): boolean => {
    const folder = (labTree && entryCalled(lab) && labTree.folderOf(lab)) || lab;
    return LANGUAGES.some((language) => language.placesOf(lab).includes(way)) || way.startsWith(`${folder}/`);
  };
  const differsIn = (other: string, way: string): boolean =>
    existsSync(join(other, way)) && !isSameFile(join(stubs, way), join(other, way));
  const labs = [...buildsOn, ...ourLabsIn(course)];
  const foreign = ways
    .filter((way) => !OF_MODULE.includes(way))
    .find((way) => labs.some((lab) => isOf(lab, way)) || others.some((other) => differsIn(other, way)));
  if (foreign === undefined) return;
  throw new LabsError('bad-lab', `the stub ${shownPath(join(stubs, foreign))} has the place of another lab’s file`, {
    hint: `the stubs of all labs share one folder: give this one another name, or remove it if it is not for the lab '${name}'`,
  });
}
