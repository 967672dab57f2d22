import { groupBy } from '../../base/group-by.ts';
import { classroom50GroupOf, NUMBERED_GROUP } from '../people/classroom50.ts';
import type { Person } from '../people/keys.ts';
import { type Match, Register } from '../people/register.ts';
import type { RosterEntry } from '../people/roster.ts';
import { classroom50AssignmentOf, type FoundSubmission } from './found-submission.ts';
import { matchNumberedName } from './numbered-names.ts';

type Student = Person & Pick<RosterEntry, 'attempts'>;

/** The student whom a name means, and the members of the group that it means. */
export interface NameMatch<P> {
  match: Match<P>;
  group: P[];
}

/** One way to split `lab3-octo-ann` into an assignment and a user or team. */
interface Reading<P> extends NameMatch<P> {
  assignment: string;
}

/** GitHub names the archive of a repository after its commit or its branch, too. */
const VERSION = /-([\da-f]{40}|[\da-f]{7}|main|master)$/;

/**
 * Finds the owners of folders that are named after an assignment and a user or team, as GitHub Classroom names
 * repositories. The name does not show where the assignment ends, and `ann` may be somebody else than `octo-ann`. So the
 * beginning counts with which most folders find an owner. Nothing inside a clone is looked at, because its author wrote it.
 *
 * @param folders the submissions whose names no platform has written.
 */
export function matchClones<P extends Student>(
  folders: readonly FoundSubmission[],
  people: readonly P[],
): Map<FoundSubmission, NameMatch<P>> {
  const register = new Register(people);
  const usersOf = repositoriesOf(people);
  const named = matchPlainNames(folders, register);
  const matches = new Map<FoundSubmission, NameMatch<P>>();
  const open: FoundSubmission[] = [];
  for (const folder of folders) {
    const group = usersOf(folder.id);
    const plain = named.get(folder);
    if (group.length > 0) matches.set(folder, matchRepository(folder, group));
    else if (plain !== undefined) matches.set(folder, plain);
    else if (register.find({ id: folder.id }).kind === 'unknown' && register.membersOf(folder.id).length === 0)
      open.push(folder);
  }
  // Beside `ann` and `bob`, `old-ann` is no clone.
  const mayUseIds = 2 * open.length > folders.length;
  const readings = new Map<FoundSubmission, Reading<P>[]>();
  for (const folder of open) {
    const read = (byIds: boolean) => {
      const all = readingsOf(folder.id, register, byIds);
      return all.some(hasOwner) ? all : readingsOf(folder.id.replace(VERSION, ''), register, byIds);
    };
    // An account or a team may have anybody's number in its name.
    const match = read(false).some(hasOwner) ? undefined : matchNumberedName(folder.id, register, mayUseIds);
    if (match === undefined || match.kind === 'unknown') readings.set(folder, read(mayUseIds));
    else matches.set(folder, { match, group: [] });
  }
  const owned = groupBy([...readings.values()].flat().filter(hasOwner), ({ assignment }) => assignment);
  const votes = ({ assignment }: Reading<P>) => owned.get(assignment)?.length ?? 0;
  const best = [...readings].map(([folder, all]) => {
    const most = Math.max(...all.map(votes));
    return [folder, all.filter((reading) => votes(reading) === most && hasOwner(reading))] as const;
  });
  const chosen = best.flatMap(([, tied]) => tied);
  for (const [folder, [reading, ...tied]] of best) {
    if (reading === undefined) continue;
    const rival = chosen.find(
      (other) => other.assignment !== reading.assignment && votes(other) >= Math.min(2, votes(reading)),
    );
    if (rival === undefined) matches.set(folder, reading);
    else {
      const reason = `the assignment may be '${reading.assignment}' or '${rival.assignment}'`;
      matches.set(folder, {
        match: { kind: 'unclear', people: [reading, ...tied].flatMap(ownersOf), reason },
        group: [],
      });
    }
  }
  return matches;
}

/**
 * The owners in a download whose names are plain accounts, as `USER.zip` of Classroom 50 is; empty for any other. An
 * account may be another student's id, and a group may have only its founder's.
 */
function matchPlainNames<P extends Student>(
  folders: readonly FoundSubmission[],
  register: Register<P>,
): Map<FoundSubmission, NameMatch<P>> {
  const found: { folder: FoundSubmission; match: Match<P>; team: string | undefined }[] = [];
  for (const folder of folders.filter(({ id }) => register.find({ id }).kind !== 'unknown')) {
    const match = register.find({ github_username: folder.id });
    if (match.kind !== 'found' || register.membersOf(folder.id).length > 0) return new Map();
    if (match.person.attempts !== undefined) found.push({ folder, match, team: classroom50GroupOf(match.person) });
  }
  const byTeam = groupBy(found, ({ team }) => team);
  return new Map(
    found.map(({ folder, match, team }) => {
      const isShared = team !== undefined && byTeam.get(team)?.length === 1;
      return [folder, { match, group: isShared ? register.membersOf(team) : [] }];
    }),
  );
}

/** Tells whether a submission of some name may be the work of one of these people. */
export function ownerTest(people: readonly Person[]): (name: string) => boolean {
  const register = new Register(people);
  const usersOf = repositoriesOf(people);
  return (name) =>
    register.find({ id: name }).kind !== 'unknown' ||
    register.membersOf(name).length > 0 ||
    usersOf(name).length > 0 ||
    matchNumberedName(name, register, true).kind !== 'unknown' ||
    [name, name.replace(VERSION, '')].some((each) => readingsOf(each, register, true).some(hasOwner));
}

/** Finds the people whose repository, as a table names it, a folder or an archive is called after. */
function repositoriesOf<P extends Person>(people: readonly P[]): (name: string) => P[] {
  const byRepository = groupBy(people, repositoryOf);
  const byNumber = groupBy(people, (person) => NUMBERED_GROUP.exec(repositoryOf(person) ?? '')?.[0]);
  return (text) => {
    const name = text.toLowerCase();
    const whole = byRepository.get(name) ?? byNumber.get(name);
    if (whole !== undefined || !VERSION.test(name)) return whole ?? [];
    // The organization may stand in front.
    const words = name.replace(VERSION, '').split('-');
    return words.map((_, i) => byRepository.get(words.slice(i).join('-'))).find(Boolean) ?? [];
  };
}

function repositoryOf({ student }: Person): string | undefined {
  return student.student_repository_name?.split('/').at(-1)?.toLowerCase();
}

/** Each classroom has a `group-1.zip`. Only the name of the download around it shows the classroom. */
function matchRepository<P extends Person>(folder: FoundSubmission, users: P[]): NameMatch<P> {
  const { id } = folder;
  const prefix = NUMBERED_GROUP.exec(id)?.index === 0 ? classroom50AssignmentOf(folder) : undefined;
  const group = users.filter((user) => prefix === undefined || repositoryOf(user) === `${prefix}${id}`.toLowerCase());
  if (new Set(group.map(repositoryOf)).size === 1) return { match: { kind: 'unknown' }, group };
  const repositories = [...new Set(users.map(repositoryOf))].join(' or ');
  const reason = `the name of its download does not show that it is ${repositories}`;
  return { match: { kind: 'unclear', people: users, reason }, group: [] };
}

function readingsOf<P extends Person>(name: string, register: Register<P>, mayUseIds: boolean): Reading<P>[] {
  return [...name.matchAll(/(?<=.)[-_](?=.)/g)].map(({ index }) => {
    const [assignment, owner] = [name.slice(0, index).toLowerCase(), name.slice(index + 1)];
    const match = userCalled(owner, register, mayUseIds);
    const group = register.membersOf((match.kind === 'found' && classroom50GroupOf(match.person)) || owner);
    if (match.kind !== 'found' || group.length === 0 || group.includes(match.person))
      return { assignment, match, group };
    const reason = `'${owner}' is both a student and the name of a group of other students`;
    return { assignment, match: { kind: 'unclear', people: [match.person, ...group], reason }, group: [] };
  });
}

/** A student whose account on GitHub is known goes by that alone. */
function userCalled<P extends Person>(name: string, register: Register<P>, mayUseIds: boolean): Match<P> {
  const byAccount = register.find({ github_username: name });
  if (byAccount.kind === 'unclear' || (byAccount.kind === 'found' && byAccount.by === 'key')) return byAccount;
  const byId = register.find({ id: name });
  const hasAccount = byId.kind === 'found' && byId.person.student.github_username !== undefined;
  return mayUseIds && !hasAccount ? byId : { kind: 'unknown' };
}

function hasOwner<P>(reading: NameMatch<P>): boolean {
  return ownersOf(reading).length > 0;
}

function ownersOf<P>({ match, group }: NameMatch<P>): P[] {
  return [...group, ...(match.kind === 'found' ? [match.person] : match.kind === 'unclear' ? match.people : [])];
}
