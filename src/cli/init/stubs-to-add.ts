import { existsSync, lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { filesBelow } from '../../base/files-below.ts';
import { shownPath } from '../../base/paths.ts';
import type { Language } from '../../sdk/lab.ts';
import { folderOf } from '../../submission/go/go-target.ts';
import { entryCalled } from '../../submission/lab-entries.ts';
import { folderFor } from '../../submission/languages.ts';
import { orNothing } from '../../submission/or-nothing.ts';
import { usualPlaces } from '../../submission/typescript/locate.ts';
import type { DeclaredLab } from '../../testkit/lab-test/user-scenario.ts';
import { ourLabsIn, type StudentWorkspace } from './student-workspace.ts';

/** All labs in Go share these. */
const OF_MODULE = ['go.mod', 'go.sum', 'lab/lab.go'];

export function stubsOf(lab: string, language: Language): string {
  return join(folderFor(lab, language), 'stubs');
}

/** True if both are files, with the same bytes. */
export function isSameFile(one: string, other: string): boolean {
  return orNothing(() => readFileSync(one).equals(readFileSync(other))) ?? false;
}

/** True also for a link that leads nowhere, through which a new file would land elsewhere. */
export function isTaken(path: string): boolean {
  return orNothing(() => lstatSync(path)) !== undefined;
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
  const all = filesBelow(stubs).filter((way) => !(labTree && OF_MODULE.includes(way)));
  const absent = all.filter((way) => !had(way) && !isTaken(join(codeFolder, way)));
  return { absent, kept: all.filter((way) => !absent.includes(way) && !OF_MODULE.includes(way) && isNews(way)) };
}

/**
 * A copy of an earlier lab's code among the stubs would give its solution away.
 *
 * @param others the stubs of the workspace's other labs.
 * @throws LabsError if the stubs are missing, or one of them is a file of another lab.
 */
export function checkStubs(
  stubs: string,
  { name, buildsOn = [] }: DeclaredLab,
  others: readonly string[],
  { labTree, course }: StudentWorkspace,
): void {
  if (!existsSync(stubs)) {
    throw new LabsError('bad-option', `--lab expects the folder of a lab, but there is no ${shownPath(stubs)}`, {
      hint: 'a lab has lab.ts, instructions.md and stubs: see `labs help own-lab`',
    });
  }
  const isOf = (lab: string, way: string): boolean => {
    const folder = (labTree && entryCalled(lab) && folderOf(labTree, lab)) || lab;
    return usualPlaces(lab).includes(way) || way.startsWith(`${folder}/`);
  };
  const differsIn = (other: string, way: string): boolean =>
    existsSync(join(other, way)) && !isSameFile(join(stubs, way), join(other, way));
  const labs = [...buildsOn, ...ourLabsIn(course)];
  const foreign = filesBelow(stubs)
    .filter((way) => !OF_MODULE.includes(way))
    .find((way) => labs.some((lab) => isOf(lab, way)) || others.some((other) => differsIn(other, way)));
  if (foreign === undefined) return;
  throw new LabsError('bad-lab', `the stub ${shownPath(join(stubs, foreign))} has the place of another lab’s file`, {
    hint: `the stubs of all labs share one folder: give this one another name, or remove it if it is not for the lab '${name}'`,
  });
}
