import { likeliestUploads, resembling } from '../people/owners-in-name.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { type DroppedUpload, isAmong } from './dropped-uploads.ts';
import type { Owner } from './find-owners.ts';

export const NOTHING = 'nothing was submitted';
const PERHAPS = 'nothing was found under this name, but an upload that fits nobody in the roster may be this student’s';

/** Marks the uploads of nobody in the roster, and leaves out those that the staff has forgotten. */
export function markStrays(
  entries: readonly ClassEntry[],
  { owners, dropped }: { owners: readonly Owner[]; dropped: readonly DroppedUpload[] },
  warn: (warning: string) => void,
): ClassEntry[] {
  const shown = ({ id }: ClassEntry) => owners.find((owner) => owner.id === id)?.sources[0]?.shown ?? id;
  const forgotten = straysAmong(entries).filter((stray) => isAmong(dropped, 'forgotten', stray));
  for (const each of forgotten) warn(`${shown(each)} is not graded, because it has not changed since --forget`);
  const kept = entries.filter((entry) => !forgotten.includes(entry));
  const strays = straysAmong(kept);
  for (const stray of strays) warn(`${shown(stray)} fits nobody in the roster`);
  const absent = kept.filter(isAbsent);
  const likely = strays.flatMap((stray) => {
    const alike = resembling(stray, absent);
    return alike.length > 0 ? alike : absent;
  });
  return kept.map((entry) => {
    const { isStray: _, ...rest } = entry;
    if (strays.includes(entry)) return { ...rest, isStray: true };
    return likely.includes(entry) && entry.problem === NOTHING ? { ...rest, problem: PERHAPS } : rest;
  });
}

/** Tables that only correct something need not have everybody, so they take no mark from the rest of the class. */
function straysAmong(entries: readonly ClassEntry[]): ClassEntry[] {
  const listed = entries.filter(({ isListed }) => isListed);
  const unlisted = entries.filter(({ isListed }) => !isListed);
  if (listed.some(({ isEnrolled }) => isEnrolled)) return unlisted;
  const open = unlisted.filter(({ isEnrolled }) => !isEnrolled);
  const inGroups = listed.filter(({ student }) => student.group);
  if (3 * inGroups.length >= 2 * entries.length) return open;
  const alike = listed.filter(isAbsent).flatMap((student) => likeliestUploads(student, unlisted));
  return open.filter((upload) => alike.includes(upload));
}

function isAbsent({ isListed, isMissing, student }: ClassEntry): boolean {
  return isListed && isMissing && student.excused !== 'yes';
}
