import { firstNames } from '../../base/first-names.ts';
import { groupBy } from '../../base/group-by.ts';
import type { TestReport } from '../../report/document.ts';
import { VERDICTS } from '../../report/points.ts';
import type { UnitRecord } from '../record/journal-record.ts';
import type { ClassSummary, SubmissionGrade } from './class-document.ts';

type Suspect = ClassSummary['suspects'][number];

/** The tests whose ports disagree with them about a submission. */
export interface PortDifferences {
  /** The tokens of the ports that fail, although their originals pass with every seed. */
  failedPorts: string[];
  /** The originals that fail with every seed, although their ports pass. */
  failedOriginals: string[];
}

/** One function for each kind of suspicion. Each returns a reason to look at the submission, or undefined. */
const SUSPICIONS: readonly ((
  grade: SubmissionGrade,
  withSameFiles: readonly SubmissionGrade[],
) => string | undefined)[] = [ranDifferently, failsHeldOutOnly, interfered, lostItsProcess, sameFiles];

/**
 * Submissions that a person should look at, with the reasons, in the order of their ids.
 *
 * @param changedFiles the handout's files that a submission has changed.
 * @param bundled test → the digest of a run of the solutions that come with the lectures.
 * @param withPaxos the units that passed with the messages of the lectures' Paxos.
 */
export function findSuspects(
  submissions: readonly SubmissionGrade[],
  differences: (grade: SubmissionGrade) => PortDifferences = () => ({ failedPorts: [], failedOriginals: [] }),
  changedFiles: (grade: SubmissionGrade) => readonly string[] = () => [],
  bundled: Readonly<Record<string, string>> = {},
  withPaxos: readonly UnitRecord[] = [],
): Suspect[] {
  const withCode = submissions.filter(({ digest }) => digest !== '');
  const byDigest = groupBy(withCode, ({ digest }) => digest);
  // A group whose members all have the same files has worked together. A tutorial group has not.
  for (const [group, members] of groupBy(withCode, ({ student }) => student.group ?? '')) {
    const digest = members[0]?.digest ?? '';
    const isTeam = group !== '' && members.every((member) => member.digest === digest);
    if (isTeam && byDigest.get(digest)?.length === members.length) byDigest.delete(digest);
  }
  const failsPorts = (grade: SubmissionGrade) =>
    reason('passes some of the course’s tests, but fails our versions of them', differences(grade).failedPorts);
  const failsOriginals = (grade: SubmissionGrade) =>
    reason(
      'fails some of the course’s tests with every seed, but passes our versions of them',
      differences(grade).failedOriginals,
    );
  // Whoever hands in the starter code says nothing about which files are the students'.
  const changes = withCode.map(changedFiles).filter((paths) => paths.length > 0);
  const changers = groupBy(changes.flat(), (path) => path);
  const isLeftAloneByMost = (path: string) => 2 * ((changers.get(path)?.length ?? 1) - 1) < changes.length - 1;
  const changesStaffFiles = (grade: SubmissionGrade) =>
    reason('changed files that most other students left alone', changedFiles(grade).filter(isLeftAloneByMost));
  const runsAsOurs = (grade: SubmissionGrade) =>
    reason(
      'runs exactly as the compiled solution in the archive of labs does',
      testsWhere(grade, ({ id, digest }) => bundled[id] === digest),
    );
  const runsOnPaxos = (grade: SubmissionGrade): string | undefined =>
    reason(
      'its servers exchange messages like those of the Paxos in the archive of labs',
      testsWhere(grade, ({ id }) =>
        withPaxos.some((unit) => unit.submissionDigest === grade.digest && unit.testId === id),
      ),
    );
  return submissions.flatMap((grade) =>
    [runsAsOurs, runsOnPaxos, failsPorts, failsOriginals, changesStaffFiles, ...SUSPICIONS].flatMap((suspicion) => {
      const found = suspicion(grade, byDigest.get(grade.digest) ?? []);
      return found === undefined ? [] : [{ id: grade.id, reason: found }];
    }),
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

function sameFiles({ id }: SubmissionGrade, same: readonly SubmissionGrade[]): string | undefined {
  const others = same.filter((other) => other.id !== id);
  return reason(
    'has the same files as',
    others.map((other) => other.id),
  );
}

/** Ids of the tests that have such a run. */
function testsWhere({ report }: SubmissionGrade, wanted: (test: TestReport) => boolean): string[] {
  return [...new Set(report.parts.flatMap(({ tests }) => tests.filter(wanted).map(({ id }) => id)))];
}

const TOLD_MAX = 5;

/** One line that names the ids; undefined when there are none. */
function reason(what: string, ids: readonly string[]): string | undefined {
  if (ids.length === 0) return undefined;
  return `${what}: ${firstNames(ids, TOLD_MAX).join(', ')}`;
}
