import { groupBy } from '../../base/group-by.ts';
import { classroom50GroupOf } from '../people/classroom50.ts';
import type { Person } from '../people/keys.ts';
import { type Match, Register } from '../people/register.ts';
import type { FoundSubmission } from './found-submission.ts';

/** The student whom a name means, and the members of the group that it means. */
export interface NameMatch<P> {
  match: Match<P>;
  group: P[];
}

/** One way to split `lab3-octo-ann` into an assignment and a user or team. */
interface Reading<P> extends NameMatch<P> {
  assignment: string;
}

/**
 * Finds the owners of folders that are named after an assignment and a user or team, as GitHub Classroom names
 * repositories. The name does not show where the assignment ends, and `ann` may be somebody else than `octo-ann`. So the
 * beginning counts with which most folders find an owner. Nothing inside a clone is looked at: its author wrote all of it,
 * also the dates of the commits.
 *
 * @param folders the submissions whose names no platform has written.
 */
export function matchClones<P extends Person>(
  folders: readonly FoundSubmission[],
  people: readonly P[],
): Map<FoundSubmission, NameMatch<P>> {
  const register = new Register(people);
  const byRepository = groupBy(people, ({ student }) =>
    student.student_repository_name?.split('/').at(-1)?.toLowerCase(),
  );
  const matches = new Map<FoundSubmission, NameMatch<P>>();
  const open: FoundSubmission[] = [];
  for (const folder of folders) {
    const group = byRepository.get(folder.id.toLowerCase());
    if (group !== undefined) matches.set(folder, { match: { kind: 'unknown' }, group });
    else if (register.find({ id: folder.id }).kind === 'unknown' && register.membersOf(folder.id).length === 0)
      open.push(folder);
  }
  // Beside `ann` and `bob`, `old-ann` is no clone.
  const mayUseIds = 2 * open.length > folders.length;
  const readings = new Map(open.map((folder) => [folder, readingsOf(folder.id, register, mayUseIds)]));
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
