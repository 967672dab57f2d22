// The uploads that a run has stored go to the students whom today's rosters give them, as if they had been found today.

import { basename, dirname } from 'node:path';
import { known } from '../../base/assert.ts';
import { groupsOf } from '../../base/group-by.ts';
import type { Member } from '../people/join-rosters.ts';
import { KEY_KINDS, type Person } from '../people/keys.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { lettersOf } from '../tables/columns.ts';
import { findOwners, hasPath } from './find-owners.ts';
import type { FoundSubmission } from './found-submission.ts';
import { nameOfWork } from './open-upload.ts';
import { platformName } from './platform-name.ts';

export interface Reassigned {
  members: Member[];
  /** The ids of the students whom several stored uploads fit, or who share one with others. */
  inDoubt: Set<string>;
}

/** @param found today's submissions. They help to read the names of the stored ones. */
export function reassignUploads(given: readonly Member[], found: readonly FoundSubmission[]): Reassigned {
  const reassigned = { members: given.map((member) => ({ ...member })), inDoubt: new Set<string>() };
  if (!given.some(({ isListed }) => isListed)) return reassigned;
  followGroups(reassigned);
  giveToListed(reassigned, found);
  return reassigned;
}

/** A group's upload belongs to its present members. Without any, it belongs to nobody. */
function followGroups({ members, inDoubt }: Reassigned): void {
  const groupOf = ({ student }: Person): string => lettersOf(student.group ?? '');
  const uploads = members.flatMap((member) => {
    const { earlier, isListed } = member;
    if (earlier === undefined || !isListed || !hasWork(earlier)) return [];
    if (earlier.isOfGroup) return { entry: earlier, group: groupOf(earlier) };
    // Canvas names a group's upload after the group, but gives it the id of one member.
    const isNamedSo = groupOf(member) !== '' && groupOf(member) === lettersOf(earlier.student.canvas_name ?? '');
    return isNamedSo && !earlier.hasPath ? { entry: earlier, group: groupOf(member) } : [];
  });
  for (const own of groupsOf(uploads, ({ group }) => group)) {
    const [{ entry, group }] = own;
    const free = members.filter((member) => member.isListed && !hasPath(member));
    for (const member of free) {
      const hasIt = own.some((each) => each.entry === member.earlier);
      if (hasIt && groupOf(member) !== group) member.earlier = withoutWork(member.earlier);
    }
    const name = entry.student.group ?? group;
    if (!members.some((member) => groupOf(member) === group || member.id === name)) {
      const earlier = inherited({ ...entry, extension: null }, { id: name, student: {} }, 'nobody');
      members.push({ id: name, student: {}, path: undefined, isListed: false, earlier });
    }
  }
  for (const [{ entry, group }] of groupsOf(uploads, ({ group }) => group)) {
    for (const member of members.filter((each) => each.isListed && !hasPath(each) && groupOf(each) === group)) {
      const { earlier } = member;
      const adjustments = entry.adjustments?.filter(({ isOfGroup }) => isOfGroup) ?? [];
      if (!hasWork(earlier)) member.earlier = inherited({ ...entry, adjustments, extension: null }, member, 'group');
      else if (earlier.digest === entry.digest) member.earlier = { ...earlier, isOfGroup: true };
      else if (groupOf(earlier) !== group) inDoubt.add(member.id);
    }
  }
}

/** An upload that fitted no roster has been a student of its own. */
function giveToListed(reassigned: Reassigned, found: readonly FoundSubmission[]): void {
  const { members, inDoubt } = reassigned;
  const listed = members.filter(({ isListed }) => isListed);
  const loose = members.flatMap(({ isListed, earlier }) => (isListed ? [] : (earlier ?? [])));
  if (loose.length === 0) return;
  const sourceOf = new Map(loose.map((entry) => [entry, found.find((each) => isSame(each, entry)) ?? asFound(entry)]));
  const isChosen = ({ path }: Member, entry: ClassEntry): boolean => Boolean(path) && isSame(nameAt(path ?? ''), entry);
  const open = loose.filter((entry) => !listed.some((member) => isChosen(member, entry)));
  const sources = new Set([...found, ...open.flatMap((entry) => sourceOf.get(entry) ?? [])]);
  const { owners, strays } = findOwners(listed, [...sources], () => {});
  const settled = new Set<ClassEntry>();
  for (const entry of loose) {
    const source = sourceOf.get(entry);
    const isStray = open.includes(entry) && strays.some((each) => each === source);
    if (isStray && !wasDownload(entry, found)) continue;
    settled.add(entry);
    for (const [place, member] of listed.entries()) {
      const owner = owners[place];
      if (!isChosen(member, entry) && !owner?.sources.some((each) => each === source)) continue;
      const kind = owner?.isOfGroup ? 'group' : 'student';
      if (!hasWork(member.earlier)) member.earlier = inherited(entry, member, kind);
      else if (member.earlier.digest !== entry.digest) inDoubt.add(member.id);
    }
  }
  // A doubt that today's submissions raise by themselves is found again.
  const today = findOwners(listed, found, () => {}).owners;
  for (const [place, { id, isUnclear }] of owners.entries()) if (isUnclear && !today[place]?.isUnclear) inDoubt.add(id);
  reassigned.members = members.filter(({ isListed, earlier }) => isListed || !(earlier && settled.has(earlier)));
}

/** The entry of somebody who gets a stored upload, with its time and the staff's decisions on it. */
function inherited(
  { isOfGroup: _, isStray: __, term: ___, adjustments = [], ...upload }: ClassEntry,
  { id, student, earlier }: Person & Pick<Member, 'earlier'>,
  owner: 'student' | 'group' | 'nobody',
): ClassEntry {
  const ofGroup = owner === 'group' && { isOfGroup: true as const };
  const all = [
    ...(earlier?.adjustments ?? []),
    ...(owner === 'nobody' ? [] : adjustments.map((each) => ({ ...each, ...ofGroup }))),
  ];
  return {
    ...upload,
    ...ofGroup,
    id,
    student,
    hasPath: earlier?.hasPath ?? false,
    extension: earlier?.extension ?? upload.extension,
    ...(all.length > 0 && { adjustments: all }),
    ...(earlier?.term && { term: earlier.term }),
    ...(earlier?.platformDeadline && { platformDeadline: earlier.platformDeadline }),
  };
}

function withoutWork(entry: ClassEntry | undefined): ClassEntry {
  const { id, student, isListed, extension, adjustments = [], term, platformDeadline } = known(entry, 'stored entry');
  const own = adjustments.filter(({ isOfGroup }) => !isOfGroup);
  const nothing = { digest: '', problem: null, isMissing: true, leftOut: [], submittedAtMs: null };
  const kept = { ...(own.length > 0 && { adjustments: own }), ...(term && { term }) };
  return { id, student, isListed, extension, ...nothing, ...kept, ...(platformDeadline && { platformDeadline }) };
}

function hasWork(entry: ClassEntry | undefined): entry is ClassEntry {
  return entry !== undefined && !entry.isMissing;
}

function isSame(upload: Person, { id, student }: Person): boolean {
  const shared = KEY_KINDS.filter((kind) => student[kind] !== undefined && upload.student[kind] !== undefined);
  return shared.length > 0 ? shared.every((kind) => student[kind] === upload.student[kind]) : upload.id === id;
}

/** The person after whom a file or folder is named. */
export function nameAt(path: string): Person {
  const file = basename(path);
  return platformName(file) ?? { id: (nameOfWork(file) ?? file).normalize('NFC'), student: {} };
}

function asFound({ id, student }: ClassEntry): FoundSubmission {
  const ofKeys = student.moodle_participant ? 'Moodle' : student.canvas_id ? 'Canvas' : undefined;
  return { id, student, shown: id, uploads: [], platform: ofKeys };
}

/** Only a roster shows that a zip with plain names in it holds a whole class. */
function wasDownload({ id }: ClassEntry, found: readonly FoundSubmission[]): boolean {
  return found.some(({ shown }) => nameAt(dirname(shown)).id === id && /\.zip$/i.test(dirname(shown)));
}
