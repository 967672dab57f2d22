import { dirname, join } from 'node:path';
import { CONFIG_NAME } from '../../../runner/config/config-name.ts';
import { modulePlaces } from '../../../runner/config/module-places.ts';
import type { ProbedFile } from '../../../runner/submission/probed-file.ts';
import type { SourcePatch } from '../../../runner/submission/source-patch.ts';
import type { Grading } from '../../../runner/submission/submission.ts';
import type { LabEntry } from '../../../testkit/lab-test/lab-entry.ts';
import { type BuiltBundle, bundleSubmission } from './bundle.ts';
import type { ModuleReplacement } from './bundle-request.ts';
import { conventionalModule, locateEntry, usualPlaces } from './locate.ts';

/** A lab's module of a submission that is to be built. Plain data: it may be built in another process. */
export interface BuildRequest {
  /** The submission's folder, absolute. */
  folder: string;
  entry: LabEntry;
  /** Lab → its module, relative to the folder; the others are at one of the usual places. */
  entries: Readonly<Record<string, string>>;
  /** Is the folder all that somebody has handed in? Then a config in it may say where its modules are. */
  isHandedIn: boolean;
  /** Labs whose modules are taken from another folder. */
  substitutes: readonly (readonly [LabEntry, string])[];
  grading?: Grading | undefined;
  patches: readonly SourcePatch[];
  probed?: readonly ProbedFile[] | undefined;
}

/**
 * Finds a lab's module in a submission and bundles it.
 *
 * @throws LabsError when it is missing or does not build.
 */
export async function buildSubmission(request: BuildRequest): Promise<BuiltBundle> {
  const { entry, substitutes, patches, probed, isHandedIn, grading } = request;
  const places = isHandedIn ? modulePlaces(request.folder, request.entries) : request;
  const { folder, entries } = places;
  const locate = (wanted: LabEntry) => locateEntry(folder, wanted, entries[wanted.name]);
  const companionPaths = Object.fromEntries(Object.entries(entries).map(([name, path]) => [name, join(folder, path)]));
  const replacements: Record<string, ModuleReplacement> = {};
  for (const [replaced, otherFolder] of substitutes) {
    replacements[replaced.name] = { from: locate(replaced), to: locateEntry(otherFolder, replaced, undefined) };
  }
  const ownRaft = replacements.raft?.to ?? companionPaths.raft ?? conventionalModule(folder, 'raft');
  for (const [{ name }, otherFolder] of substitutes) {
    // Another submission's service runs on this submission's Raft.
    const otherRaft = conventionalModule(otherFolder, 'raft');
    if (name === 'raft' || ownRaft === undefined || otherRaft === undefined) continue;
    replacements[`raft of ${name}`] = { from: otherRaft, to: ownRaft };
  }
  const entryPath = replacements[entry.name]?.to ?? locate(entry);
  const bundle = { entry, entryPath, root: folder, replacements, companionPaths, patches, probed };
  const built = await bundleSubmission({ ...bundle, grading, top: isHandedIn || grading ? request.folder : undefined });
  const choices = decisive(request, folder);
  // The letter case of a module's name does not count, so any new name in these folders could win.
  const tried = [...built.tried, ...new Set(choices.map((path) => dirname(path)))];
  return { ...built, inputs: [...new Set([...built.inputs, ...choices])], tried };
}

/** The paths that have decided which modules are taken, by being there or not. */
function decisive({ folder: root, entry, substitutes }: BuildRequest, folder: string): string[] {
  const names = ['raft', entry.name, ...(entry.companions ?? []).map(({ name }) => name)];
  const folders = [folder, ...substitutes.map(([, other]) => other)];
  return [
    join(root, CONFIG_NAME),
    ...folders.flatMap((each) => names.flatMap((name) => usualPlaces(name).map((place) => join(each, place)))),
  ];
}
