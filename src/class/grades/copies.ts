import { groupBy, groupsOf, uniqueBy } from '../../base/group-by.ts';
import type { TestReport } from '../../report/document.ts';
import { isAtLimitOfMachine } from '../../runner/verdict/repeats.ts';
import { type GradeSpec, sha256, testOfSpec } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { portRunOf, type Recorded } from '../record/referee-units.ts';
import { groupOf, runsIn, type SubmissionGrade } from './class-document.ts';
import { isUnfinished } from './open-reviews.ts';

/** A submission with its grade. */
export interface Graded {
  entry: ClassEntry;
  grade: SubmissionGrade;
  /** True if the student has handed in other code since. */
  isReplaced?: boolean;
}

type Run = Pick<TestReport, 'id' | 'seed' | 'status' | 'digest'>;

/** The other submissions that resemble one. Only the first are named, so that a large class takes linear time. */
export interface Others {
  own: Graded;
  first: Graded[];
  count: number;
}

/** Starter code passes a few tests of a part that nobody has begun, such as those of persistence in which no server restarts. */
const PASSED_SHARE_MIN = 1 / 3;

const NAMED_MAX = 5;

/** Id → the submissions of other students and teams whose built files are the same. Stubs, and code that passes no test, are left out. */
export function withSameFiles(submissions: readonly Graded[], spec: GradeSpec): Map<string, Others[]> {
  const isStarterCode = ({ entry: { stubs = [], changedFiles }, grade }: Graded): boolean =>
    (changedFiles?.length === 0 && grade.untouched !== undefined) ||
    !grade.tests.some(({ id, passed }) => passed > 0 && !stubs.includes(testOfSpec(spec, id).entry.name));
  // After a regrade, replaced code has no results of its own.
  const sets = groupsOf(submissions, codeOf).filter((members) => !members.every(isStarterCode));
  return othersAmong(sets, submissions, ({ grade }) => grade.id);
}

function codeOf({ entry }: Graded): string {
  return entry.codeDigest ?? entry.digest;
}

/**
 * Id → the submissions of other students and teams that have other files, but the same runs. A run's digest covers every
 * message, timer and saved byte, so comments, layout and local names do not change it.
 *
 * All graded parts have to agree, and each must have been begun. Two students who build on the staff's Raft, or on the
 * staff's leader election, agree in the parts that they were given.
 */
export function withSameRuns(submissions: readonly Graded[], recorded: Recorded): Map<string, Others[]> {
  // A handout's test may be so lax that any code runs alike, so there only the ports tell.
  const isTelling = ({ id, status }: Run): boolean => {
    const { entry, original } = testOfSpec(recorded.spec, id);
    return status === 'passed' && original === undefined && entry.hasTellingRuns === true;
  };
  const comparable = submissions
    .filter(({ grade }) => !isUnfinished(grade) && hasBegunEachPart(grade))
    .map((each) => ({ ...each, runs: comparedRuns(each.grade, recorded) }))
    .filter(({ runs }) => runs.some(isTelling));
  const alike = groupsOf(comparable, ({ runs }) =>
    sha256(JSON.stringify(runs.map(({ id, seed, digest }) => [id, seed, digest]))),
  );
  const begun = alike.filter((members) => members.every(({ grade }) => grade.untouched === undefined));
  return othersAmong(begun, submissions, codeOf);
}

/**
 * The graded runs, and those of a handout's ports, that a copy repeats. Held-out seeds depend on the files, and a digest on
 * the real clock only on the verdict. A limit of the machine ends a run anywhere, and an exception may mention a local name.
 */
export function comparedRuns(grade: SubmissionGrade, recorded: Recorded): Run[] {
  const ported = Object.keys(recorded.spec.handout?.ports?.tests ?? {});
  const ofPorts = ported.flatMap((id) => portRunOf(grade.digest, id, recorded) ?? []);
  const graded = runsIn(grade).filter(({ heldOut }) => heldOut === undefined);
  return [...graded, ...ofPorts]
    .filter((run) => run.realClock === undefined && run.digest !== '')
    .filter((run) => run.failure?.kind !== 'crash' && !isAtLimitOfMachine(run));
}

/** A test that fails has fewer runs than one that passes, so each test has the same weight. */
function hasBegunEachPart({ report }: SubmissionGrade): boolean {
  const shareOf = (runs: readonly Run[]) => runs.filter(({ status }) => status === 'passed').length / runs.length;
  return report.parts.every(({ tests }) => {
    const shares = groupsOf(tests, ({ id }) => id).map(shareOf);
    return shares.reduce((sum, share) => sum + share, 0) >= PASSED_SHARE_MIN * shares.length;
  });
}

/**
 * Id → the other members of each of its sets. A group whose members are all in one set is a team that has worked together, and its
 * members are not named to each other. A tutorial group has members in other sets, too.
 *
 * @param ownKeyOf members with the same key are not named to each other either.
 */
export function othersAmong(
  sets: readonly (readonly Graded[])[],
  submissions: readonly Graded[],
  ownKeyOf: (member: Graded) => string,
): Map<string, Others[]> {
  const groups = groupBy(
    submissions.filter(({ grade, isReplaced }) => grade.digest !== '' && !isReplaced),
    groupOfMember,
  );
  const others = new Map<string, Others[]>();
  for (const set of sets) {
    const members = uniqueBy(set, ({ grade }) => grade.id);
    const here = groupBy(members, groupOfMember);
    const isTeam = (group: string): boolean => group !== '' && here.get(group)?.length === groups.get(group)?.length;
    const keyOf = (member: Graded): string =>
      isTeam(groupOfMember(member)) ? `team ${groupOfMember(member)}` : ownKeyOf(member);
    for (const [key, own] of groupBy(members, keyOf)) {
      if (own.length === members.length) continue;
      const first = members
        .slice(0, own.length + NAMED_MAX)
        .filter((member) => keyOf(member) !== key)
        .slice(0, NAMED_MAX);
      const count = members.length - own.length;
      for (const each of own)
        others.set(each.grade.id, [...(others.get(each.grade.id) ?? []), { own: each, first, count }]);
    }
  }
  return others;
}

function groupOfMember({ entry }: Graded): string {
  return groupOf(entry) ?? '';
}
