import { known } from '../../base/assert.ts';
import { groupBy, uniqueBy } from '../../base/group-by.ts';
import { shownLine, shownText } from '../../base/shown-text.ts';
import type { GradingState, StudentView } from '../../report/pages/grading-data.ts';
import { VERDICTS } from '../../runner/verdict/points.ts';
import { isHidden } from '../../testkit/lab-test/lab-test.ts';
import { worded } from '../../testkit/lab-test/worded.ts';
import { bonusOf } from '../grades/bonus.ts';
import { type ClassDocument, isAbsent, type SubmissionGrade } from '../grades/class-document.ts';
import { classFigures } from '../grades/class-figures.ts';
import { isUnfinished, openReviews, reviewWords } from '../grades/open-reviews.ts';
import { shownStudent } from '../grades/shown-student.ts';
import { pageNames } from '../pages/page-names.ts';
import { runsOf } from '../pages/test-runs.ts';
import { isExcused, shownPerson } from '../people/keys.ts';
import type { ClassResults } from '../record/class-results.ts';
import { testOfSpec } from '../record/grade-spec.ts';
import type { ClassEntry, UnitRun } from '../record/journal-record.ts';
import { judgedSeeds } from '../record/needed-units.ts';
import { testsOfSpec } from '../record/units.ts';
import { gradesOf } from '../run/graded-class.ts';
import { RunFolder } from '../run/run-folder.ts';

/** A run folder at one moment. */
export interface GradedClass {
  folder: RunFolder;
  results: ClassResults;
  document: ClassDocument;
  /** Id of a submission → its key. */
  keys: ReadonlyMap<string, string>;
}

/** Reads a run folder, also while `labs grade` writes to it. @throws LabsError when it has no sound journal. */
export function readGradedClass(path: string): GradedClass {
  const folder = RunFolder.open(path);
  const { results } = folder.readJournal();
  const document = gradesOf(folder, results);
  return { folder, results, document, keys: pageNames(document.submissions.map(({ id }) => id)) };
}

/** @param hasStopped true if nobody is grading into the folder. */
export function gradingState(graded: GradedClass, { hasStopped }: { hasStopped: boolean }): GradingState {
  const { document, keys, results } = graded;
  const { run, submissions } = document;
  const { median, basis } = classFigures(document);
  const names = new Map(submissions.map((grade) => [grade.id, shownPerson(grade)]));
  const concerns = [
    ...openReviews(document).map((review) => ({
      ...review,
      why: reviewWords(review, (id) => names.get(id) ?? id).join(''),
    })),
    ...submissions.flatMap(({ id, leftOut }) =>
      leftOut.length === 0 ? [] : [{ id, what: 'files left out', why: leftOut.join(', ') }],
    ),
    ...submissions.flatMap((grade) =>
      statusOf(grade, hasStopped) === 'not handed in'
        ? [{ id: grade.id, what: 'not handed in', why: 'no submission was found' }]
        : [],
    ),
  ];
  const entries = new Map(results.entries.map((entry) => [entry.id, entry]));
  const students = submissions.map((submission) => {
    const entry = known(entries.get(submission.id), 'entry of a grade');
    const unconfirmed = isUnfinished(submission) ? unconfirmedFailures(entry, graded) : [];
    return studentView(submission, { key: keys.get(submission.id) ?? '', unconfirmed, hasStopped });
  });
  return {
    overview: {
      course: run.course,
      run: shownLine(run.id),
      students: students.map(({ key }) => key),
      unfinished: submissions.filter(isUnfinished).length,
      hasStopped,
      isShard: graded.folder.shard !== undefined,
      median,
      basis,
      concerns: [...groupBy(concerns, ({ id }) => id)].map(([id, own]) => ({
        key: keys.get(id) ?? '',
        reasons: own.map(({ what, why }) => ({ what, why: shownText(why, 300) })),
      })),
    },
    error: null,
    ...Object.fromEntries(students.map((student) => [`student ${student.key}`, student])),
  };
}

/** A unit's run that counts, or else a failed one that waits for its repeat. */
export function runSoFar(results: ClassResults, key: string): UnitRun | undefined {
  return results.verdictOf(key) ?? results.runsOf(key).find(({ status }) => VERDICTS[status] === 'failed');
}

/** For each test, the first failed run that the grades do not have yet. */
function unconfirmedFailures(code: ClassEntry, { folder: { spec }, results }: GradedClass): StudentView['failures'] {
  return testsOfSpec(spec).flatMap(({ id: test }) =>
    judgedSeeds(code, test, { spec, results })
      .flatMap(({ seed: { seed, isHeldOut }, key, verdict }) => {
        const failure = verdict === undefined && runSoFar(results, key)?.failure;
        if (!failure || failure.kind === 'build') return [];
        // A student may look at this screen in office hours.
        const message = isHidden(testOfSpec(spec, test)) ? 'a hidden test fails' : shownLine(worded(failure).message);
        return { test, seed: isHeldOut ? 'a held-out seed' : `seed ${seed}`, message, isConfirmed: false };
      })
      .slice(0, 1),
  );
}

function statusOf(submission: SubmissionGrade, hasStopped: boolean): StudentView['status'] {
  if (isUnfinished(submission)) return hasStopped ? 'unfinished' : 'waiting';
  if (submission.status !== 'missing') return submission.status;
  return isExcused(submission) ? 'excused' : 'not handed in';
}

function studentView(
  submission: SubmissionGrade,
  { key, unconfirmed, hasStopped }: { key: string; unconfirmed: StudentView['failures']; hasStopped: boolean },
): StudentView {
  const { score, points, problem } = submission;
  const bonus = bonusOf(submission);
  const failures = [...runsOf(submission)].flatMap(([test, runs]) => {
    const { name = '', run } = runs.find((each) => each.run.failure !== null) ?? {};
    return run?.failure && run.failure.kind !== 'build'
      ? [{ test, seed: name, message: shownLine(run.failure.message), isConfirmed: true }]
      : [];
  });
  return {
    key,
    status: statusOf(submission, hasStopped),
    ...shownStudent(submission),
    isAbsent: isAbsent(submission),
    score,
    points,
    ...(bonus > 0 && { bonus }),
    problem: problem && shownText(problem),
    failures: uniqueBy([...failures, ...unconfirmed], ({ test }) => test),
  };
}
