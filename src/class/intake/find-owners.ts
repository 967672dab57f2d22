import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { listNames } from '../../base/first-names.ts';
import { classroom50GroupOf } from '../people/classroom50.ts';
import type { Member } from '../people/join-rosters.ts';
import { haveOtherNames, keysOf, shownPerson } from '../people/keys.ts';
import { ownersInName } from '../people/owners-in-name.ts';
import { Register } from '../people/register.ts';
import { matchClones, type NameMatch } from './clone-names.ts';
import { submissionAt } from './find-submissions.ts';
import type { FoundSubmission } from './found-submission.ts';

/** A student with the submissions that may be theirs. */
export interface Owner extends Member {
  sources: FoundSubmission[];
  /** True if the staff has to say which submission is the student's. */
  isUnclear: boolean;
  /** True if the submission is named after the student's group. */
  isOfGroup?: boolean;
}

const TOLD_MAX = 10;
const REMEDY = 'add the platform’s own list with --roster, or give these students a path in the roster';

/**
 * Gives each submission to its student, or to all members of the group after which it is named. Without a roster,
 * everybody who has handed something in is a student.
 *
 * @returns also the submissions that belong to nobody in the roster.
 */
export function findOwners(
  members: readonly Member[],
  found: readonly FoundSubmission[],
  warn: (warning: string) => void,
): { owners: Owner[]; strays: FoundSubmission[] } {
  const owners = members.map(
    (member): Owner => ({ ...member, sources: sourcesByPath(member, found), isUnclear: false }),
  );
  const taken = new Set(owners.flatMap(({ sources }) => sources.flatMap(pathsOf)));
  const register = new Register(owners);
  const open = found.filter((source) => !pathsOf(source).some((path) => taken.has(path)));
  const clones = matchClones(
    open.filter(({ platform }) => platform === undefined),
    owners.filter(({ isListed }) => isListed),
  );
  const listed = new Register(owners.filter(({ isListed }) => isListed));
  const matches = open.map((source) => ({
    source,
    ...orByWords(clones.get(source) ?? matchOf(source, register), source, listed),
  }));
  const hasPlatformIds =
    2 * matches.filter(({ source, match }) => match.kind === 'found' && numberOf(source) === match.person.id).length >
    matches.length;
  const strays: FoundSubmission[] = [];
  for (const { source, match, group } of matches) {
    const doubt = (people: readonly Owner[], reason: string) => {
      warn(`it is unclear who submitted ${source.shown}: ${reason}; ${REMEDY}`);
      for (const person of people) person.isUnclear ||= !hasPath(person);
    };
    if (group.length > 0) {
      if (group.every(hasPath)) warn(`${source.shown} is not read, because a roster gave each member a path`);
      for (const member of group.filter((each) => !hasPath(each))) {
        member.sources.push(source);
        member.isOfGroup = hasNamedGroup(member);
      }
    } else if (match.kind === 'unknown') strays.push(source);
    else if (match.kind === 'unclear') doubt(match.people, match.reason);
    else if (hasPath(match.person)) {
      warn(`${source.shown} is not read, because a roster gave ${match.person.id} a path`);
      // The path may have a typo.
      match.person.isUnclear ||= Boolean(match.person.path) && match.person.sources.length === 0;
    } else if (
      match.by === 'name' &&
      hasPlatformIds &&
      numberOf(source) !== undefined &&
      /^\d+$/.test(match.person.id)
    ) {
      doubt([match.person], `it has the name of ${shownPerson(match.person)}, but a different id`);
    } else if (source.platform === 'Moodle' && haveOtherNames(source.student, match.person.student)) {
      // The number of a group may be that of a participant as well.
      doubt([match.person], `it has the number of ${shownPerson(match.person)}, but a different name`);
    } else {
      if (source.platform === 'Canvas' && haveOtherNames(source.student, { name: match.person.student.name })) {
        warn(
          `${source.shown} counts for ${shownPerson(match.person)} alone; if it is a group’s, add a roster with the column group`,
        );
      }
      match.person.sources.push(source);
    }
  }
  if (!members.some(({ isListed }) => isListed)) owners.push(...newOwners(strays.splice(0), owners));
  for (const owner of owners.filter(({ sources }) => sources.length > 1)) {
    const places = owner.sources.map(({ shown }) => shown);
    warn(
      `${owner.id} has several submissions: ${listNames(places, TOLD_MAX)}; remove all but one, or give its path in a roster`,
    );
    owner.isUnclear = true;
  }
  // The platform's keys are kept for the gradebook.
  for (const { source, match, group } of matches) {
    if (match.kind !== 'found' || group.length > 0 || match.person.isUnclear || !match.person.sources.includes(source))
      continue;
    match.person.student = { ...match.person.student, ...source.student, ...match.person.student };
  }
  return { owners, strays };
}

/** A group on Classroom 50 is called after its members, and a repository belongs to those whom the platform's table names. */
function hasNamedGroup(member: Member): boolean {
  const { group, student_repository_name: repository } = member.student;
  return group !== undefined && repository === undefined && classroom50GroupOf(member) === undefined;
}

/** Only a name that no platform has written, and that fits nobody as a whole, is searched for an id. */
function orByWords(found: NameMatch<Owner>, source: FoundSubmission, listed: Register<Owner>): NameMatch<Owner> {
  if (found.match.kind !== 'unknown' || found.group.length > 0 || source.platform !== undefined) return found;
  const { people = [], isGroup } = ownersInName(source.id, listed) ?? {};
  const [person] = people;
  if (person === undefined) return found;
  return isGroup ? { ...found, group: people } : { match: { kind: 'found', person, by: 'id' }, group: [] };
}

/** True if a roster has chosen the student's submission, today or at an earlier start. */
export function hasPath({ path, earlier }: Member): boolean {
  return path === undefined ? earlier?.hasPath === true : path !== null;
}

/** A path may also be the name of a file inside a download. */
function sourcesByPath({ path }: Member, found: readonly FoundSubmission[]): FoundSubmission[] {
  if (path === undefined || path === null) return [];
  const same = found.find((source) => resolve(source.shown) === path);
  if (same?.platform === 'Gradescope') return [same];
  if (existsSync(path)) return [submissionAt(path)];
  return found.filter(
    (source) => source.platform !== undefined && pathsOf(source).some((each) => basename(each) === basename(path)),
  );
}

/** The student whom the name of a submission means, and the members of the group that it means. */
export function matchOf(source: FoundSubmission, register: Register<Owner>): NameMatch<Owner> {
  const keys = keysOf(source);
  const { name = '', canvas_name: word } = keys;
  const whole =
    source.platform === undefined
      ? undefined
      : register.find({ id: basename(source.shown).replace(/\.(zip|tgz|tar|tar\.gz)$/i, '') });
  let match = whole?.kind === 'found' ? whole : register.find(keys);
  // Moodle may put the group in front of the name: `DS-TUT-01-Ann Lee`.
  for (const { index } of source.platform === 'Moodle' ? name.matchAll(/-(?=.* )/g) : []) {
    if (match.kind === 'unknown' && /[\d ]/.test(name.slice(0, index)))
      match = register.find({ ...keys, name: name.slice(index + 1) });
  }
  // Canvas names a group's work after the group and one member's id; Moodle after the group and the group's own id.
  const isOwnName =
    match.kind === 'found' &&
    (source.platform === undefined ||
      (match.person.student.name !== undefined && !haveOtherNames(keys, { name: match.person.student.name })));
  const group = register.membersOf(word ?? (name || source.id));
  const isMember = match.kind === 'found' && group.includes(match.person);
  if (source.platform === 'Canvas' && match.kind === 'found' && group.length > 0 && !isMember && !isOwnName) {
    const reason = `it has the id of ${shownPerson(match.person)}, who is not in that group`;
    return { match: { kind: 'unclear', people: [match.person, ...group], reason }, group: [] };
  }
  return { match, group: isOwnName && !isMember ? [] : group };
}

/** Students for submissions that no roster has. Canvas' id is added to a name that several students have. */
export function newOwners(sources: readonly FoundSubmission[], known: readonly Owner[]): Owner[] {
  const numbers = new Map<string, Set<string | undefined>>();
  for (const { id, student } of [...known, ...sources])
    numbers.set(id, (numbers.get(id) ?? new Set()).add(student.canvas_id));
  const owners = new Map(known.map((owner) => [owner.id, owner]));
  for (const source of sources) {
    const { student } = source;
    let id =
      student.canvas_id !== undefined && numbers.get(source.id)?.size !== 1
        ? `${source.id}_${student.canvas_id}`
        : source.id;
    // A participant's number may be the id of somebody else in the roster.
    if (owners.get(id)?.isListed) id = `${id}_${source.platform ?? 'upload'}`;
    const other = owners.get(id);
    if (other === undefined)
      owners.set(id, {
        id,
        student,
        path: undefined,
        isListed: false,
        sources: [source],
        isUnclear: false,
      });
    else Object.assign(other, { sources: [...other.sources, source], isUnclear: true });
  }
  return [...owners.values()].slice(known.length);
}

function numberOf({ student }: FoundSubmission): string | undefined {
  return student.canvas_id ?? student.moodle_participant;
}

function pathsOf({ uploads }: FoundSubmission): string[] {
  return uploads.map(({ path }) => resolve(path));
}
