import { matchesGlobs } from '../../base/globs.ts';
import { groupsOf } from '../../base/group-by.ts';
import { hasExtraTests } from '../../labs/courses/course.ts';
import { makeDocument, type ReportDocument } from '../../report/document.ts';
import { overridesForAnyConfig } from '../../runner/execution/replay-line.ts';
import { leadingFailure, VERDICTS } from '../../runner/verdict/points.ts';
import { evidenceOf } from '../../runner/verdict/referee.ts';
import { EMPTY_RUN, type FinishedRun } from '../../runner/verdict/run-result.ts';
import { isHidden, type LabTest } from '../../testkit/lab-test/lab-test.ts';
import { courseOfSpec, type GradeSpec, plannedRunOfSpec } from '../record/grade-spec.ts';
import type { ClassEntry, UnitRun } from '../record/journal-record.ts';
import { judgedSeeds } from '../record/needed-units.ts';
import { type Recorded, testRunsOf } from '../record/referee-units.ts';
import { seedsOf, testsOfSpec } from '../record/units.ts';
import type { SubmissionGrade } from './class-document.ts';

/** What the tests say about a submission, before adjustments and lateness. */
export interface TestMarks
  extends Pick<SubmissionGrade, 'report' | 'untouched' | 'editedTests' | 'goVersions' | 'gradedBy'> {
  /** The lines that a test's grade has beside its runs. */
  evidenceFor(testId: string): string[];
  /** Tells whether a test has failed for starter code. */
  isStub(testId: string): boolean;
}

/** One run of a submission, with the journal's further facts about it. */
interface StoredResult extends FinishedRun {
  goVersions?: string[];
  explanation?: UnitRun['explanation'];
  courseFailure?: UnitRun['courseFailure'];
}

/** Marks the tests of one submission, from the results in the journal. */
export function markTests(entry: ClassEntry, recorded: Recorded): TestMarks {
  const { spec } = recorded;
  const seeded = withExplanations(resultsOf(entry, recorded));
  const course = courseOfSpec(spec);
  const { handout } = spec;
  const isOwnFile = (path: string): boolean => handout === undefined || matchesGlobs(handout.studentFiles, path);
  const goVersions = [...new Set(seeded.flatMap((result) => result.goVersions ?? []))].sort();
  const document = makeDocument(seeded, {
    course: { ...spec, hasVerdicts: hasExtraTests(course) },
    submission: entry.id,
    hiding: handout?.hasHidden || course.tests.some(isHidden) ? isOwnFile : undefined,
    replay: { course: course.id, overrides: overridesForAnyConfig(goVersions.length > 0) },
  });
  const ofStubs = failedByStubs(entry, seeded);
  const labs = entry.stubs?.filter((lab) => ofStubs.some((test) => test.entry.name === lab)) ?? [];
  const untouched = labs[0]
    ? `the code of ${labs.join(', ')} is still the stub`
    : 'none of the handout’s files is changed';
  return {
    report: withoutSecrets(document, spec, entry),
    ...(goVersions.length > 0 && { goVersions }),
    ...(ofStubs.length > 0 && { untouched }),
    isStub: (testId) => ofStubs.some(({ id }) => id === testId),
    evidenceFor(testId) {
      const seeds = seedsOf(spec, testId, entry).map(({ seed }) => seed);
      const runs = testRunsOf({ digest: entry.digest, testId, seeds }, recorded);
      return runs === undefined ? [] : evidenceOf(runs);
    },
  };
}

function resultsOf(entry: ClassEntry, recorded: Recorded): StoredResult[] {
  const { spec, results } = recorded;
  return testsOfSpec(spec).flatMap(({ id }) =>
    judgedSeeds(entry, id, recorded).map(({ seed, key, verdict }) => {
      const plannedRun = plannedRunOfSpec(spec, { testId: id, seed: seed.seed });
      if (entry.isMissing || entry.question !== undefined || verdict === undefined)
        return { plannedRun, run: { ...EMPTY_RUN, status: 'skipped', failure: null } };
      const goVersions = results.recordsOf(key).flatMap(({ goVersion }) => goVersion ?? []);
      // Only a seed's first run has the course's failure, and only its second an explanation.
      const alike = results.runsOf(key).filter(({ digest }) => digest === verdict.digest);
      const explanation = alike.find((each) => each.explanation)?.explanation;
      const courseFailure = alike.find((each) => each.courseFailure)?.courseFailure;
      const { courseFailure: _, ...run } = verdict;
      return { plannedRun, goVersions, explanation, courseFailure, run: { ...run, durationMs: 0 } };
    }),
  );
}

/** A journal may explain several runs of a test. The grades have the cause and the course's failure only for the leading one. */
function withExplanations(results: readonly StoredResult[]): StoredResult[] {
  const leading = groupsOf(results, ({ plannedRun }) => plannedRun.test.id).map((own) =>
    leadingFailure(own, ({ run }) => run),
  );
  return results.map((result) => {
    const { run, explanation, courseFailure } = result;
    if (run.failure === null || !leading.includes(result)) return result;
    const failure = { ...run.failure, ...(explanation && { rootCause: explanation.rootCause }) };
    return { ...result, run: { ...run, failure, ...(courseFailure && { courseFailure }) } };
  });
}

/** A handout may contain the solution, so the same files are starter code only if they fail. */
function failedByStubs({ stubs = [], changedFiles }: ClassEntry, results: readonly FinishedRun[]): LabTest[] {
  return results
    .flatMap(({ plannedRun, run }) => (VERDICTS[run.status] === 'failed' ? plannedRun.test : []))
    .filter(({ entry }) => changedFiles?.length === 0 || stubs.includes(entry.name));
}

/** The document without the numbers of held-out seeds. */
function withoutSecrets(document: ReportDocument, spec: GradeSpec, entry: ClassEntry): ReportDocument {
  const ordinals = new Map(
    testsOfSpec(spec).flatMap((test) =>
      seedsOf(spec, test.id, entry)
        .filter(({ isHeldOut }) => isHeldOut)
        .map(({ seed }, i) => [`${test.id}@${seed}`, i + 1] as const),
    ),
  );
  const parts = document.parts.map((part) => ({
    ...part,
    tests: part.tests.map((test) => {
      const heldOut = ordinals.get(`${test.id}@${test.seed}`);
      if (heldOut === undefined) return test;
      const findings = test.findings?.map((finding) => ({ ...finding, replay: '' }));
      const failure = test.failure && { ...test.failure, replay: '' };
      const courseFailure = test.courseFailure && { ...test.courseFailure, replay: '' };
      const failures = { failure, ...(courseFailure && { courseFailure }), ...(findings && { findings }) };
      return { ...test, seed: 0, heldOut, ...failures };
    }),
  }));
  return { ...document, parts };
}
