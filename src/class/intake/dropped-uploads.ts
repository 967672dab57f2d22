// The uploads that are not graded by themselves, although every download may bring them again.

import { sep } from 'node:path';
import { uniqueBy } from '../../base/group-by.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import type { Owner } from './find-owners.ts';
import { nameAt } from './reassign-uploads.ts';

export interface DroppedUpload {
  id: string;
  digest: string;
  /** `path`: a roster has given it to a student. */
  reason: 'forgotten' | 'path';
}

export function joinDropped(...lists: (readonly DroppedUpload[])[]): DroppedUpload[] {
  return uniqueBy(lists.flat(), ({ id, digest, reason }) => `${reason} ${digest} ${id}`);
}

export function isAmong(
  dropped: readonly DroppedUpload[],
  reason: DroppedUpload['reason'],
  { id, digest }: ClassEntry,
): boolean {
  return dropped.some((each) => each.reason === reason && each.id === id && each.digest === digest);
}

/** The uploads that today's rosters choose by a path, which may lead to a folder inside of one. */
export function chosenUploads(entries: readonly ClassEntry[], owners: readonly Owner[]): DroppedUpload[] {
  return owners.flatMap(({ id, path, sources: [source] }) => {
    const digest = entries.find((entry) => entry.id === id)?.digest;
    if (!path || !digest) return [];
    const names = path.split(sep).map((name) => nameAt(name).id);
    const around = entries.filter((each) => !each.isListed && each.digest === digest && names.includes(each.id));
    const { id: name, student } = source ?? nameAt(path);
    // The id of an upload to Canvas has the student's number if there is a namesake.
    const numbered = student.canvas_id === undefined ? [] : [`${name}_${student.canvas_id}`];
    const ids = [name, ...numbered, ...around.map((each) => each.id)];
    return ids.map((each): DroppedUpload => ({ id: each, digest, reason: 'path' }));
  });
}

/** Leaves out the uploads that a student has got under another name. Equal files alone do not show that: partners have them too. */
export function withoutInherited(
  entries: readonly ClassEntry[],
  { owners, dropped }: { owners: readonly Owner[]; dropped: readonly DroppedUpload[] },
  warn: (warning: string) => void,
): ClassEntry[] {
  const ownerOf = new Map(owners.map((owner) => [owner.id, owner]));
  const isGone = ({ id, isListed }: ClassEntry) => !isListed && ownerOf.get(id)?.sources.length === 0;
  const heirOf = (upload: ClassEntry): ClassEntry | undefined => {
    const alike = entries.filter(({ digest }) => digest === upload.digest);
    const listed = alike.filter(({ isListed }) => isListed);
    const chooser = listed.find(({ hasPath }) => hasPath);
    if (chooser !== undefined && isAmong(dropped, 'path', upload)) return chooser;
    // The staff may have renamed the upload.
    const heirs = listed.filter(({ id }) => ownerOf.get(id)?.earlier?.digest !== upload.digest);
    return isGone(upload) && alike.filter(isGone).length <= heirs.length ? heirs[0] : undefined;
  };
  return entries.filter((entry) => {
    const heir = entry.isListed || entry.digest === '' ? undefined : heirOf(entry);
    if (heir !== undefined) warn(`${entry.id} is not graded by itself, because ${heir.id} has the same files`);
    return heir === undefined;
  });
}
