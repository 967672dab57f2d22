import { resembling } from '../people/owners-in-name.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import type { Owner } from './find-owners.ts';

export const NOTHING = 'nothing was submitted';
const PERHAPS = 'nothing was found under this name, but an upload that fits nobody in the roster may be this student’s';

/**
 * Marks the uploads of nobody in the roster, and drops those that a student has got under another name. Tables that only correct
 * something need not have everybody, so they leave no strays unless they have most of the class, or one of their students
 * lacks an upload.
 */
export function markStrays(
  entries: readonly ClassEntry[],
  owners: readonly Owner[],
  warn: (warning: string) => void,
): ClassEntry[] {
  const ownerOf = new Map(owners.map((owner) => [owner.id, owner]));
  const listed = entries.filter(({ isListed }) => isListed);
  const absent = listed.filter(({ isMissing, student }) => isMissing && student.excused !== 'yes');
  const kept = entries.filter(({ id, digest, isListed }) => {
    if (isListed || digest === '') return true;
    // The staff may have renamed the upload, or have chosen it by a path at an earlier start.
    const isGone = ownerOf.get(id)?.sources.length === 0;
    const heir = listed.find(
      (each) =>
        each.digest === digest && (each.hasPath || (isGone && ownerOf.get(each.id)?.earlier?.digest !== digest)),
    );
    if (heir !== undefined) warn(`${id} is not graded by itself, because ${heir.id} has the same files`);
    return heir === undefined;
  });
  const unlisted = kept.filter(({ isListed }) => !isListed);
  const isClassKnown =
    listed.some(({ isEnrolled }) => isEnrolled) || absent.length > 0 || listed.length > 2 * unlisted.length;
  const strays = isClassKnown ? unlisted : [];
  for (const { id } of strays) warn(`${ownerOf.get(id)?.sources[0]?.shown ?? id} fits nobody in the roster`);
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
