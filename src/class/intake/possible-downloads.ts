import { resolve } from 'node:path';
import type { Member } from '../people/join-rosters.ts';
import { Register } from '../people/register.ts';
import { findOwners, matchOf, type Owner } from './find-owners.ts';
import type { FoundSubmission } from './found-submission.ts';

/**
 * Replaces folders that look like downloads by the submissions in them. The staff's `section-a` cannot be told from the
 * folder of a student who imitates a platform's names. So such a folder only speaks for people who have no other
 * submission. A folder that speaks for nobody is one student's.
 */
export function openPossibleDownloads(
  members: readonly Member[],
  found: readonly FoundSubmission[],
  warn: (warning: string) => void,
): readonly FoundSubmission[] {
  if (found.every(({ inside }) => inside === undefined)) return found;
  const { owners } = findOwners(members, found, () => {});
  const register = new Register(owners);
  // A roster may give a folder to a student by its path, or to a group by its name.
  const listed = new Set(owners.flatMap(({ isListed, sources }) => (isListed ? sources.map(placeOf) : [])));
  const isFree = (source: FoundSubmission) => {
    const { match, group } = matchOf(source, register);
    // Without a roster, a namesake on another platform is another student.
    if (match.kind === 'found' && match.by === 'name' && !match.person.isListed && !match.person.earlier) return true;
    const people = match.kind === 'found' ? [match.person] : match.kind === 'unclear' ? match.people : [];
    return ![...people, ...group].some(hasOtherWork);
  };
  return found.flatMap((folder) => {
    const { inside, shown } = folder;
    if (inside === undefined || listed.has(placeOf(folder))) return [folder];
    const free = inside.filter(isFree);
    for (const other of inside.filter((source) => !free.includes(source))) {
      warn(
        `${other.shown} does not count for ${other.id}, who has another submission; if ${shown} is a download, name it on the command line`,
      );
    }
    if (free.length === 0) return [folder];
    warn(
      `${shown} is treated as a download from a learning platform; if it is a student’s folder, put that student into a roster`,
    );
    return free.map((source) => ({ ...source, isFromPossibleDownload: true }));
  });
}

function hasOtherWork({ sources, isUnclear, earlier }: Owner): boolean {
  if (sources.length > 0 || isUnclear) return true;
  return earlier !== undefined && earlier.digest !== '' && !earlier.isFromPossibleDownload;
}

function placeOf({ uploads }: FoundSubmission): string {
  return resolve(uploads[0]?.path ?? '');
}
