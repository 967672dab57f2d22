import { LabsError } from '../../base/errors.ts';
import { listNames } from '../../base/first-names.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { keysOf, type Person, shownPerson } from './keys.ts';
import { Register } from './register.ts';
import type { Roster, RosterEntry } from './roster.ts';

/** A student, with what today's rosters say and what the run knew before. */
export interface Member extends RosterEntry {
  /** True if a roster has the student, today or earlier. */
  isListed: boolean;
  /** True if the student is known to be in the class. See `ClassEntry`. */
  isEnrolled?: boolean;
  earlier?: ClassEntry;
}

const TOLD_MAX = 10;

/**
 * Joins the rosters and the class so far into one list, in which everybody appears once. A student keeps the id of the
 * first roster. For all other facts, the last roster counts.
 *
 * @throws LabsError if it is unclear whether two people are the same.
 */
export function joinRosters(
  rosters: readonly Roster[],
  before: readonly ClassEntry[],
  warn: (warning: string) => void,
): Member[] {
  const members: Member[] = [];
  for (const [place, { file, entries, onlyCorrects }] of rosters.entries()) {
    const pairs = paired(entries, members, file);
    for (const [entry, member] of pairs) {
      if (member === undefined) {
        members.push({ ...entry, isListed: true, isEnrolled: !onlyCorrects });
        continue;
      }
      member.student = { ...member.student, ...entry.student };
      member.isEnrolled ||= !onlyCorrects;
      if (entry.path !== undefined) member.path = entry.path ?? member.path ?? null;
      member.time = entry.time ?? (entry.platformTime ? undefined : member.time);
      member.platformTime = entry.platformTime || (member.platformTime ?? entry.platformTime);
      if (entry.platformTime) member.attempts = entry.attempts && [...(member.attempts ?? []), ...entry.attempts];
      if (entry.platformDeadline !== undefined) member.platformDeadline = entry.platformDeadline;
    }
    const added = pairs.flatMap(([{ id }, member]) => (member === undefined ? [id] : []));
    if (place > 0 && added.length > 0) warn(`only ${file} has these students: ${listNames(added, TOLD_MAX)}`);
  }
  const hasListed = before.some(({ isListed }) => isListed);
  const hasOthers = before.some(({ isListed }) => !isListed);
  for (const [earlier, member] of paired(before, members, 'the run')) {
    // A run that does not say so has had a list of the class if that has left no other student. Otherwise it has accepted the others.
    const { id, student, isListed, isEnrolled = isListed ? !hasOthers : hasListed } = earlier;
    if (member === undefined) members.push({ id, student, path: undefined, isListed, isEnrolled, earlier });
    else {
      Object.assign(member, { id: isListed ? id : member.id, student: { ...student, ...member.student }, earlier });
      member.isEnrolled ||= isListed && isEnrolled;
    }
  }
  const ids = new Map<string, Member>();
  for (const member of members) {
    const other = ids.get(member.id);
    if (other !== undefined)
      throw unclear(
        `${shownPerson(other)} and ${shownPerson(member)} have the same id, but their other identifiers differ`,
      );
    ids.set(member.id, member);
  }
  return members;
}

function paired<P extends Person>(
  people: readonly P[],
  members: readonly Member[],
  place: string,
): [P, Member | undefined][] {
  const matches = new Register(members).findEach(people.map(keysOf));
  const byId = new Map(members.map((member) => [member.id, member]));
  return people.map((person, i) => {
    // The same id with the same name is the same student, even if another key has been corrected.
    const same = byId.get(person.id);
    if (same !== undefined && same.student.name === person.student.name) return [person, same];
    const match = matches[i];
    if (match?.kind === 'unclear')
      throw unclear(`it is unclear who ${shownPerson(person)} in ${place} is: ${match.reason}`);
    return [person, match?.kind === 'found' ? match.person : undefined];
  });
}

function unclear(message: string): LabsError {
  return new LabsError('unclear-student', message, {
    hint: 'give the rosters a column that they share, such as email or canvas_id; --forget ID takes a student out of the run',
  });
}
