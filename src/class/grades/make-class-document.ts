import { groupsOf } from '../../base/group-by.ts';
import { withProgress } from '../../report/with-progress.ts';
import { isDecided, VERDICTS } from '../../runner/verdict/points.ts';
import type { ClassResults } from '../record/class-results.ts';
import { type GradeSpec, specDigest } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import {
  type ClassDocument,
  type ClassSummary,
  type RunIdentity,
  runsIn,
  type SubmissionGrade,
} from './class-document.ts';
import { scoreFigures } from './class-figures.ts';
import { editedTestsIn } from './second-looks.ts';
import { gradeSubmission } from './submission-grade.ts';
import { findSuspects } from './suspects.ts';
import { markTests } from './test-marks.ts';

/** Makes the document of a class, a pure function of the run's spec and its journal. */
export function makeClassDocument(spec: GradeSpec, results: ClassResults): ClassDocument {
  const editedTestsOf = editedTestsIn(results.entries, spec);
  const describe = (done: number) => `adding up the marks: ${done} of ${results.entries.length}`;
  const graded = Array.from(withProgress(results.entries, describe), (entry) => {
    const editedTests = editedTestsOf(entry);
    const marks = { ...markTests(entry, { spec, results }), ...(editedTests.length > 0 && { editedTests }) };
    return { entry, grade: gradeSubmission(entry, marks, spec).grade };
  });
  const replaced = results.entries.flatMap(replacedIn).map((entry) => {
    const { grade } = gradeSubmission(entry, markTests(entry, { spec, results }), spec);
    return { entry, grade, isReplaced: true };
  });
  const suspects = findSuspects([...graded, ...replaced], { spec, results });
  return documentOf(
    graded.map(({ grade }) => grade),
    { spec, suspects, id: results.runId, specDigest: specDigest(spec), passesSolution: results.solution !== undefined },
  );
}

/** A student's earlier submissions, newest first. A copy stays a copy when its owner hands in other code. */
function replacedIn({ id, student, groupPseudonym, slowness, replaced = [] }: ClassEntry): ClassEntry[] {
  const person = { id, student, ...(groupPseudonym && { groupPseudonym }), ...(slowness && { slowness }) };
  const plain = { problem: null, isMissing: false, isListed: true, leftOut: [], submittedAtMs: null, extension: null };
  return replaced
    .filter(({ digest }) => digest !== '')
    .toReversed()
    .map(({ times: _, ...code }) => ({ ...person, ...plain, ...code }));
}

export interface RunFacts extends Pick<RunIdentity, 'id' | 'specDigest'>, Pick<ClassSummary, 'suspects'> {
  spec: GradeSpec;
  passesSolution: boolean;
}

/** The document with these grades. */
export function documentOf(submissions: SubmissionGrade[], facts: RunFacts): ClassDocument {
  const { spec, suspects } = facts;
  const goVersions = [...new Set(submissions.flatMap((grade) => grade.goVersions ?? []))].sort();
  return {
    version: 1,
    tool: 'labs',
    run: {
      id: facts.id,
      course: spec.course,
      labsVersion: spec.labsVersion,
      ...(goVersions.length > 0 && { goVersions }),
      specDigest: facts.specDigest,
      ...(spec.assignment !== undefined && { assignment: spec.assignment }),
      ...(facts.passesSolution && { passesSolution: true }),
      parts: spec.parts.map(({ id }) => id),
      seeds: spec.seeds,
      heldOutSeeds: Object.values(spec.heldOut.seeds)[0]?.length ?? 0,
      rule: spec.rule,
      host: spec.host,
    },
    submissions,
    summary: { ...summarize(submissions), suspects },
  };
}

/** Counts, averages, histogram and pass rates of a class. */
function summarize(submissions: readonly SubmissionGrade[]): Omit<ClassSummary, 'suspects'> {
  const count = (status: SubmissionGrade['status']) => submissions.filter((each) => each.status === status).length;
  return {
    submissions: submissions.length,
    graded: count('graded'),
    incomplete: count('incomplete'),
    missing: count('missing'),
    ...scoreFigures(submissions),
    tests: passRates(submissions),
  };
}

/** A failure spares the further seeds, so each submission's share of passed runs counts equally. */
function passRates(submissions: readonly SubmissionGrade[]): ClassSummary['tests'] {
  const titles = new Map(submissions.flatMap(({ tests }) => tests.map(({ id, title }) => [id, title] as const)));
  const ofSubmissions = submissions.flatMap((grade) => {
    const decided = runsIn(grade).filter(({ status }) => isDecided(VERDICTS[status]));
    return groupsOf(decided, ({ id }) => id).map((runs) => ({
      id: runs[0].id,
      runs: runs.length,
      share: runs.filter(({ status }) => VERDICTS[status] === 'passed').length / runs.length,
    }));
  });
  return groupsOf(ofSubmissions, ({ id }) => id)
    .map((own) => ({
      id: own[0].id,
      title: titles.get(own[0].id) ?? own[0].id,
      passRate: own.reduce((sum, { share }) => sum + share, 0) / own.length,
      runs: own.reduce((sum, { runs }) => sum + runs, 0),
    }))
    .sort((a, b) => a.passRate - b.passRate || (a.id < b.id ? -1 : 1));
}
