import { groupBy, groupsOf } from '../../base/group-by.ts';
import type { TestReport } from '../../report/document.ts';
import { type GradeSpec, sha256, testOfSpec } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { isAtLimitOfMachine } from '../record/unit-verdict.ts';
import { testsOfSpec } from '../record/units.ts';
import type { SubmissionGrade } from './class-document.ts';
import { isUnfinished } from './is-unfinished.ts';

/** A submission with its grade. */
export interface Graded {
  entry: ClassEntry;
  grade: SubmissionGrade;
}

/** The other submissions that resemble one. Only the first are named, so that a large class takes linear time. */
export interface Others {
  firstIds: string[];
  count: number;
}

/**
 * The labs whose runs tell independent solutions apart. In the others, such as the key/value server, the handout fixes
 * nearly every message, and strangers' solutions have identical runs.
 */
const TELLING_LABS: ReadonlySet<string> = new Set([
  'mapreduce',
  'raft',
  'kvraft',
  'kvraft1',
  'shardctrler',
  'shardkv',
  'shardkv1',
]);

/** Starter code passes a few tests of a part that nobody has begun, such as those of persistence in which no server restarts. */
const PASSED_SHARE_MIN = 1 / 3;

const NAMED_MAX = 5;

/** Id → the submissions of other students and teams that have the same files. Stubs, and code that passes no test, are left out. */
export function withSameFiles(submissions: readonly Graded[], spec: GradeSpec): Map<string, Others> {
  const isStarterCode = ({ entry: { stubs = [], changedFiles }, grade }: Graded): boolean =>
    (changedFiles?.length === 0 && grade.untouched !== undefined) ||
    !grade.tests.some(({ id, passed }) => passed > 0 && !stubs.includes(testOfSpec(spec, id).entry.name));
  return othersAmong(
    groupsOf(
      submissions.filter((each) => !isStarterCode(each)),
      ({ grade }) => grade.digest,
    ),
    submissions,
    ({ grade }) => grade.id,
  );
}

/**
 * Id → the submissions of other students and teams that have other files, but the same runs. A run's digest covers every
 * message, timer and saved byte, so comments, layout and local names do not change it.
 *
 * All graded parts have to agree, and each must have been begun. Two students who build on the staff's Raft, or on the
 * staff's leader election, agree in the parts that they were given.
 */
export function withSameRuns(submissions: readonly Graded[], spec: GradeSpec): Map<string, Others> {
  const telling = new Set(testsOfSpec(spec).flatMap(({ id }) => (TELLING_LABS.has(labOf(spec, id) ?? '') ? id : [])));
  const comparable = submissions.filter(
    ({ grade }) =>
      !isUnfinished(grade) &&
      hasBegunEachPart(grade) &&
      comparedRuns(grade).some((run) => run.status === 'passed' && telling.has(run.id)),
  );
  const alike = groupsOf(comparable, ({ grade }) =>
    sha256(JSON.stringify(comparedRuns(grade).map(({ id, seed, digest }) => [id, seed, digest]))),
  );
  const begun = alike.filter((members) => members.every(({ grade }) => grade.untouched === undefined));
  return othersAmong(begun, submissions, ({ grade }) => grade.digest);
}

/** Undefined for a handout's test that is none of MIT's, or that runs in WebAssembly, where a digest has few details. */
function labOf(spec: GradeSpec, testId: string): string | undefined {
  const { entry, original } = testOfSpec(spec, testId);
  if (original === undefined) return entry.name;
  const port = spec.handout?.ports?.tests[testId];
  return port === undefined || original.machine !== 'native' ? undefined : testOfSpec(spec, port).entry.name;
}

/**
 * Held-out seeds depend on the files, and a digest on the real clock only on the verdict. A limit of the machine ends a run
 * anywhere, and an exception may mention a local name.
 */
export function comparedRuns({ report }: SubmissionGrade): TestReport[] {
  return report.parts
    .flatMap(({ tests }) => tests)
    .filter((run) => run.heldOut === undefined && run.realClock === undefined && run.digest !== '')
    .filter((run) => run.failure?.kind !== 'crash' && !isAtLimitOfMachine(run));
}

function hasBegunEachPart({ report }: SubmissionGrade): boolean {
  return report.parts.every(
    ({ tests }) => tests.filter(({ status }) => status === 'passed').length >= PASSED_SHARE_MIN * tests.length,
  );
}

/**
 * Id → the other members of its set. A group whose members are all in one set is a team that has worked together, and its
 * members are not named to each other. A tutorial group has members in other sets, too.
 *
 * @param ownKeyOf members with the same key are not named to each other either.
 */
function othersAmong(
  sets: readonly (readonly Graded[])[],
  submissions: readonly Graded[],
  ownKeyOf: (member: Graded) => string,
): Map<string, Others> {
  const groups = groupBy(
    submissions.filter(({ grade }) => grade.digest !== ''),
    groupOf,
  );
  const others = new Map<string, Others>();
  for (const members of sets) {
    const here = groupBy(members, groupOf);
    const isTeam = (group: string): boolean => group !== '' && here.get(group)?.length === groups.get(group)?.length;
    const keyOf = (member: Graded): string => (isTeam(groupOf(member)) ? `team ${groupOf(member)}` : ownKeyOf(member));
    for (const [key, own] of groupBy(members, keyOf)) {
      if (own.length === members.length) continue;
      const first = members.slice(0, own.length + NAMED_MAX).filter((member) => keyOf(member) !== key);
      const firstIds = first.slice(0, NAMED_MAX).map(({ grade }) => grade.id);
      for (const { grade } of own) others.set(grade.id, { firstIds, count: members.length - own.length });
    }
  }
  return others;
}

function groupOf({ entry }: Graded): string {
  return entry.student.group ?? entry.groupPseudonym ?? '';
}
