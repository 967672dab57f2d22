import { listNames } from '../../base/first-names.ts';
import { groupBy } from '../../base/group-by.ts';
import type { TestReport } from '../../report/document.ts';
import { VERDICTS } from '../../verdict/points.ts';
import type { ClassSummary, SubmissionGrade } from './class-document.ts';
import { comparedRuns, type Graded, type Others, type Recorded, withSameFiles, withSameRuns } from './copies.ts';

type Suspect = ClassSummary['suspects'][number];

/** The tests whose ports disagree with them about a submission. */
export interface PortDifferences {
  /** The tokens of the ports that fail, although their originals pass with every seed. */
  failedPorts: string[];
  /** The originals that fail with every seed, although their ports pass. */
  failedOriginals: string[];
}

/** One function for each kind of suspicion. Each returns a reason to look at the submission, or undefined. */
const SUSPICIONS: readonly ((grade: SubmissionGrade) => string | undefined)[] = [
  ranDifferently,
  failsHeldOutOnly,
  interfered,
  lostItsProcess,
];

/**
 * Submissions that a person should look at, with the reasons, in the order of their ids.
 *
 * @param uploads the graded submissions, and then those that they have replaced.
 */
export function findSuspects(
  uploads: readonly Graded[],
  recorded: Recorded,
  differences: (grade: SubmissionGrade) => PortDifferences,
): Suspect[] {
  const { spec, results } = recorded;
  const submissions = uploads.filter(({ isReplaced }) => !isReplaced);
  const failsPorts = (grade: SubmissionGrade) =>
    reason('passes some of the course’s tests, but fails our versions of them', differences(grade).failedPorts);
  const failsOriginals = (grade: SubmissionGrade) =>
    reason(
      'fails some of the course’s tests with every seed, but passes our versions of them',
      differences(grade).failedOriginals,
    );
  // Whoever hands in the starter code says nothing about which files are the students'.
  const changes = submissions.map(({ entry }) => entry.changedFiles ?? []).filter((paths) => paths.length > 0);
  const changers = groupBy(changes.flat(), (path) => path);
  const isLeftAloneByMost = (path: string) => 2 * ((changers.get(path)?.length ?? 1) - 1) < changes.length - 1;
  const runsAsOurs = (grade: SubmissionGrade) =>
    reason(
      'runs exactly as the compiled solution in the archive of labs does',
      testsWhere(grade, ({ id, digest }) => results.bundled?.digests[id] === digest),
    );
  const withPaxos = new Set(
    results.units.filter(({ run }) => run.passesWithPaxos).map((unit) => `${unit.submissionDigest} ${unit.testId}`),
  );
  const runsOnPaxos = (grade: SubmissionGrade): string | undefined =>
    reason(
      'its servers exchange messages like those of the Paxos in the archive of labs',
      testsWhere(grade, ({ id }) => withPaxos.has(`${grade.digest} ${id}`)),
    );
  const sameFiles = withSameFiles(uploads, spec);
  const sameRuns = withSameRuns(uploads, recorded);
  return submissions.flatMap(({ entry: { changedFiles = [] }, grade }) =>
    [
      ...[runsAsOurs, runsOnPaxos, failsPorts, failsOriginals].map((suspicion) => suspicion(grade)),
      reason('changed files that most other students left alone', changedFiles.filter(isLeftAloneByMost)),
      ...SUSPICIONS.map((suspicion) => suspicion(grade)),
      ...resemblances(() => 'has the same files as', sameFiles.get(grade.id)),
      ...resemblances((own) => `behaves in ${runsInWords(own, recorded)} exactly like`, sameRuns.get(grade.id)),
    ].flatMap((found) => (found === undefined ? [] : { id: grade.id, reason: found })),
  );
}

function ranDifferently(grade: SubmissionGrade): string | undefined {
  return reason('ran differently the second time', testsWhere(grade, isUnsteady));
}

function isUnsteady({ failure }: TestReport): boolean {
  return failure?.cause === 'nondeterministic';
}

/** Finds code that knows the public seeds: it passes with them and fails with others. */
function failsHeldOutOnly(grade: SubmissionGrade): string | undefined {
  const failing = testsWhere(grade, ({ heldOut, status }) => heldOut !== undefined && VERDICTS[status] === 'failed');
  const inPublic = new Set(testsWhere(grade, ({ heldOut, status }) => heldOut === undefined && status !== 'passed'));
  return reason(
    'passes with the public seeds and fails with held-out ones',
    failing.filter((id) => !inPublic.has(id)),
  );
}

function interfered(grade: SubmissionGrade): string | undefined {
  const tests = testsWhere(grade, ({ failure }) => failure?.cause === 'broke-protocol');
  return reason('interfered with the harness: its process sent a malformed reply', tests);
}

function lostItsProcess(grade: SubmissionGrade): string | undefined {
  const tests = testsWhere(grade, ({ failure }) => failure?.cause === 'exited');
  return reason('its process ended for an unknown reason, which may not be the student’s fault', tests);
}

function runsInWords(grade: SubmissionGrade, recorded: Recorded): string {
  const { length } = comparedRuns(grade, recorded);
  return `${length} ${length === 1 ? 'run' : 'runs'}`;
}

export function resemblances(what: (grade: SubmissionGrade) => string, all: readonly Others[] = []): string[] {
  const lines = all.map(({ own, first, count }) => {
    const names = first.map(({ grade, isReplaced }) => `${grade.id}${isReplaced ? ' (an earlier upload)' : ''}`);
    const more = count > first.length ? `, and ${count - first.length} more` : '';
    return `${own.isReplaced ? 'an earlier upload ' : ''}${what(own.grade)}: ${names.join(', ')}${more}`;
  });
  return [...new Set(lines)];
}

/** Ids of the tests that have such a run. */
function testsWhere({ report }: SubmissionGrade, wanted: (test: TestReport) => boolean): string[] {
  return [...new Set(report.parts.flatMap(({ tests }) => tests.filter(wanted).map(({ id }) => id)))];
}

/** One line that names the ids; undefined when there are none. */
function reason(what: string, ids: readonly string[]): string | undefined {
  if (ids.length === 0) return undefined;
  return `${what}: ${listNames(ids)}`;
}
