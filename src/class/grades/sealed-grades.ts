import { isDeepStrictEqual } from 'node:util';
import { groupBy } from '../../base/group-by.ts';
import { partReport, summaryOf, type TestReport } from '../../report/document.ts';
import type { GradeSpec } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import type { ClassDocument, SubmissionGrade } from './class-document.ts';
import { withJudgedResults } from './judged-results.ts';
import { documentOf } from './make-class-document.ts';
import { sealedSuspects } from './sealed-suspects.ts';
import { gradeSubmission } from './submission-grade.ts';
import type { TestMarks } from './test-marks.ts';

/** A run of another edition. */
export interface SealedRun {
  id: string;
  spec: GradeSpec;
  specDigest: string;
}

/**
 * The grades of a sealed run, from the marks that its own edition has stored. A student without such marks stays incomplete.
 *
 * @param stored undefined if the run was interrupted before it wrote any grades.
 * @param keepsGrades true if the stored grades stay whole. Otherwise the entries' adjustments and times are applied again.
 */
export function sealedGrades(
  { id, spec, specDigest }: SealedRun,
  entries: readonly ClassEntry[],
  { stored, keepsGrades = false }: { stored: ClassDocument | undefined; keepsGrades?: boolean },
): ClassDocument {
  const byCode = groupBy(stored?.submissions ?? [], ({ digest }) => digest);
  const graded = entries.map((entry) => {
    const ofCode = byCode.get(entry.digest) ?? [];
    const own = ofCode.find((grade) => grade.id === entry.id);
    // A roster may have given the student another id.
    const source = own ?? (entry.digest === '' ? undefined : ofCode[0]);
    const marks = source === undefined ? unmarked(entry, spec) : marksIn(source, entry);
    const [judged = entry] = stored && source ? withJudgedResults([entry], { ...stored, submissions: [source] }) : [];
    return {
      grade: own !== undefined && keepsGrades ? own : gradeSubmission(judged, marks, spec).grade,
      entry,
      storedId: source?.id,
    };
  });
  const suspects = sealedSuspects(graded, stored?.summary.suspects ?? []);
  return documentOf(
    graded.map(({ grade }) => grade),
    { id, spec, specDigest, suspects, passesSolution: stored?.run.passesSolution ?? false },
  );
}

/** Tells whether two documents give the same students the same scores for the same code. */
export function hasSameScores(a: ClassDocument, b: ClassDocument): boolean {
  const scoresIn = ({ submissions }: ClassDocument) => submissions.map(({ id, digest, score }) => [id, digest, score]);
  return isDeepStrictEqual(scoresIn(a), scoresIn(b));
}

function marksIn(grade: SubmissionGrade, entry: ClassEntry): TestMarks {
  return {
    ...grade,
    report: { ...grade.report, submission: entry.id },
    evidenceFor: (testId) => grade.tests.find(({ id }) => id === testId)?.evidence ?? [],
    isStub: (testId) => grade.tests.some(({ id, isStub }) => id === testId && isStub),
  };
}

function unmarked(entry: ClassEntry, spec: GradeSpec): TestMarks {
  const [seed = 0] = spec.seeds;
  const nothing = { earned: 0, durationMs: 0, virtualMs: 0, events: 0, rpcs: 0, bytes: 0, peers: 0, commits: 0 };
  const parts = spec.parts.map((part) =>
    partReport(
      part,
      part.tests.map(({ id, title, points }): TestReport => {
        return { id, title, seed, status: 'skipped', points, ...nothing, digest: '', failure: null };
      }),
    ),
  );
  const summary = summaryOf(
    parts.flatMap(({ tests }) => tests),
    parts,
    undefined,
  );
  return {
    report: { version: 1, tool: 'labs', submission: entry.id, seed, parts, summary },
    evidenceFor: () => [],
    isStub: () => false,
  };
}
