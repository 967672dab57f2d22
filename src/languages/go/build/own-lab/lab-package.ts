import { statSync } from 'node:fs';
import { join } from 'node:path';
import { LabsError } from '../../../../base/errors.ts';
import { shownPath } from '../../../../base/paths.ts';
import { entryCalled } from '../../../../runner/submission/lab-entries.ts';
import { requireLanguage } from '../../../../runner/submission/languages.ts';
import type { LabBundle } from '../../../../runner/submission/loaded-submission.ts';
import { stubDigest } from '../../../../runner/submission/stub-digest.ts';
import type { LoadOptions, Stub } from '../../../../runner/submission/submission.ts';
import { type LabEntry, withFoundations } from '../../../../testkit/lab-test/lab-entry.ts';
import { GoStackMap } from '../go-stack-map.ts';
import { containsLab, findLabTree, type GoModule, type OwnLabTarget } from '../go-target.ts';
import { loadGo } from '../load-go.ts';
import { goFiles } from '../source-files.ts';

/** Builds the package of a lecturer's lab, which has the lab's name. @throws LabsError if it is absent, or does not build. */
export async function labPackageBundle(
  { root, moduleFolder, localModules }: GoModule,
  lab: LabEntry,
  { showFrom = process.cwd(), sandbox, onWait, ...form }: LoadOptions,
): Promise<LabBundle> {
  const { name, makers, makersOnRaft } = lab;
  requireLanguage(lab, 'go');
  if (makers === undefined || filesOf(root, name).length === 0) {
    throw new LabsError('no-entry', `there is no Go package ${shownPath(join(root, name))} for the lab '${name}'`, {
      hint: 'each lab is a folder with its name, beside go.mod',
    });
  }
  const target: OwnLabTarget = {
    kind: 'own-lab',
    root,
    moduleFolder,
    ...(localModules && { localModules }),
    main: name,
    makers,
    ...(makersOnRaft && { makersOnRaft }),
    ...labsBelow(root, lab),
  };
  const built = await loadGo(target, name, sandbox, onWait, form);
  return { ...built, readMap: () => new GoStackMap(root, showFrom, built.inputs) };
}

/** @throws LabsError if the lab runs the submission's Raft, and there is none. Any other lab below it may be absent. */
function labsBelow(root: string, lab: LabEntry): Pick<OwnLabTarget, 'below'> {
  const ours = withFoundations(lab).filter(entryCalled);
  const labTree = ours.length === 0 ? undefined : findLabTree(root);
  const labs = labTree?.root === root ? ours.filter((name) => containsLab(labTree, name)) : [];
  if (lab.makersOnRaft && !labs.includes('raft')) {
    const message = `the lab '${lab.name}' runs on your Raft, but there is no package raft or raft1 beside ${shownPath(join(root, lab.name))}`;
    throw new LabsError('no-entry', message, { hint: 'keep the package of this lab in the module that has your Raft' });
  }
  return labTree && labs.length > 0 ? { below: { labTree, labs } } : {};
}

export function hasLabPackage(root: string, { name, makers }: Pick<LabEntry, 'name' | 'makers'>): boolean {
  return makers !== undefined && filesOf(root, name).length > 0;
}

/** The place to start, if a lab's package has no other code than its stubs. */
export function labPackageStub(root: string, { name, stubs = {} }: LabEntry): Stub | undefined {
  const files = filesOf(root, name);
  const isStub = (file: string): boolean => stubs[`${name}/${file}`] === stubDigest(join(root, name, file));
  return files.length > 0 && files.every(isStub) ? { path: join(root, name) } : undefined;
}

export function labPackageChangedAtMs(root: string, { name }: LabEntry): number {
  const timeOf = (file: string): number => statSync(join(root, name, file), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  return Math.max(0, ...filesOf(root, name).map(timeOf));
}

function filesOf(root: string, lab: string): string[] {
  const isFolder = statSync(join(root, lab), { throwIfNoEntry: false })?.isDirectory();
  return isFolder ? goFiles(join(root, lab)).filter((file) => !file.endsWith('_test.go')) : [];
}
