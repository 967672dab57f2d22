import { listNames } from '../../base/first-names.ts';
import { groupBy, uniqueBy } from '../../base/group-by.ts';
import type { FailureReport, TestReport } from '../../report/document.ts';
import { tokenOf } from '../../runner/execution/token.ts';
import { VERDICTS } from '../../runner/verdict/points.ts';
import { passesFurtherSeed } from '../../runner/verdict/referee.ts';
import { plannedRunOfSpec } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { portRunOf, type Recorded, testRunsOf } from '../record/referee-units.ts';
import { type Copy, runsIn, type SubmissionGrade, type Suspect } from './class-document.ts';
import { comparedRuns, type Graded, type Others, withSameFiles, withSameRuns } from './copies.ts';
import { copyWords } from './open-reviews.ts';

/**
 * Submissions that a person should look at, with the reasons, in the order of their ids.
 *
 * @param uploads the graded submissions, and then those that they have replaced.
 */
export function findSuspects(uploads: readonly Graded[], recorded: Recorded): Suspect[] {
  const submissions = uploads.filter(({ isReplaced }) => !isReplaced);
  const suspicions = suspicionsIn(submissions, recorded);
  const sameFiles = withSameFiles(uploads, recorded.spec);
  const sameRuns = withSameRuns(uploads, recorded);
  return submissions.flatMap(({ entry, grade }) =>
    [
      ...Object.entries(suspicions).flatMap(([what, find]) => {
        const names = find(grade, entry);
        return names.length === 0 ? [] : { reason: `${what}: ${listNames(names)}` };
      }),
      ...resemblances(() => 'has the same files as', sameFiles.get(grade.id)),
      ...resemblances((own) => `behaves in ${runsInWords(own, recorded)} exactly like`, sameRuns.get(grade.id)),
    ].map((suspicion) => ({ id: grade.id, ...suspicion })),
  );
}

/** Each kind of suspicion in words → the tests or files of a submission that raise it. */
function suspicionsIn(
  submissions: readonly Graded[],
  recorded: Recorded,
): Record<string, (grade: SubmissionGrade, entry: ClassEntry) => string[]> {
  const { bundled, units } = recorded.results;
  // Whoever hands in the starter code says nothing about which files are the students'.
  const changes = submissions.map(({ entry }) => entry.changedFiles ?? []).filter((paths) => paths.length > 0);
  const changers = groupBy(changes.flat(), (path) => path);
  const isLeftAloneByMost = (path: string) => 2 * ((changers.get(path)?.length ?? 1) - 1) < changes.length - 1;
  const withPaxos = new Set(
    units.filter(({ run }) => run.passesWithPaxos).map((unit) => `${unit.submissionDigest} ${unit.testId}`),
  );
  const causedBy = (cause: FailureReport['cause']) => (grade: SubmissionGrade) =>
    testsWhere(grade, ({ failure }) => failure?.cause === cause);
  return {
    'runs exactly as the reference solution of labs does': (grade) =>
      testsWhere(grade, ({ id, digest }) => bundled?.digests[id] === digest),
    'its servers exchange messages like those of the Paxos in the archive of labs': (grade) =>
      testsWhere(grade, ({ id }) => withPaxos.has(`${grade.digest} ${id}`)),
    'passes some of the course’s tests, but fails our versions of them': (grade) => failedPorts(grade, recorded),
    'fails some of the course’s tests with every seed, but passes our versions of them': (grade) =>
      failedOriginals(grade, recorded),
    'changed files that most other students left alone': (_, { changedFiles = [] }) =>
      changedFiles.filter(isLeftAloneByMost),
    'ran differently the second time': causedBy('nondeterministic'),
    'passes with the public seeds and fails with held-out ones': failedOnlyHeldOut,
    'interfered with the harness: its process sent a malformed reply': causedBy('broke-protocol'),
    'its process ended for an unknown reason, which may not be the student’s fault': causedBy('exited'),
  };
}

/**
 * The tokens of the ports that fail, although their originals pass with every seed. A build error counts as a failure: code that
 * reaches into the handout's tester does not compile with ours.
 */
function failedPorts({ digest, tests }: SubmissionGrade, recorded: Recorded): string[] {
  return tests.flatMap(({ id, passed, runs }) => {
    const port = portRunOf(digest, id, recorded);
    if (port === undefined || VERDICTS[port.status] !== 'failed' || passed < runs) return [];
    return tokenOf(plannedRunOfSpec(recorded.spec, { testId: port.id, seed: port.seed }));
  });
}

/** The originals that fail with every seed, although their ports pass. */
function failedOriginals({ digest, tests }: SubmissionGrade, recorded: Recorded): string[] {
  return tests.flatMap(({ id, status, passed }) => {
    if (status !== 'failed' || passed > 0 || portRunOf(digest, id, recorded)?.status !== 'passed') return [];
    const tried = testRunsOf({ digest, testId: id, seeds: recorded.spec.seeds }, recorded);
    return tried === undefined || passesFurtherSeed(tried) ? [] : id;
  });
}

/** Finds code that knows the public seeds: it passes with them and fails with others. */
function failedOnlyHeldOut(grade: SubmissionGrade): string[] {
  const failing = testsWhere(grade, ({ heldOut, status }) => heldOut !== undefined && VERDICTS[status] === 'failed');
  const inPublic = testsWhere(grade, ({ heldOut, status }) => heldOut === undefined && status !== 'passed');
  return failing.filter((id) => !inPublic.includes(id));
}

function runsInWords(grade: SubmissionGrade, recorded: Recorded): string {
  const { length } = comparedRuns(grade, recorded);
  return `${length} ${length === 1 ? 'run' : 'runs'}`;
}

export function resemblances(
  what: (grade: SubmissionGrade) => string,
  all: readonly Others[] = [],
): Omit<Suspect, 'id'>[] {
  const suspicions = all.map(({ own, first, count }) => {
    const copy: Copy = {
      likeness: `${own.isReplaced ? 'an earlier upload ' : ''}${what(own.grade)}`,
      others: first.map(({ grade, isReplaced }) => ({ id: grade.id, ...(isReplaced && { isEarlierUpload: true }) })),
      more: count - first.length,
    };
    return { reason: copyWords(copy, (id) => id).join(''), copy };
  });
  return uniqueBy(suspicions, ({ reason }) => reason);
}

/** Ids of the tests that have such a run. */
function testsWhere(grade: SubmissionGrade, wanted: (test: TestReport) => boolean): string[] {
  return [...new Set(runsIn(grade).flatMap((run) => (wanted(run) ? run.id : [])))];
}
