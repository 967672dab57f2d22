import { isDeepStrictEqual } from 'node:util';
import { groupBy } from '../../base/group-by.ts';
import { partReport, summaryOf, type TestReport } from '../../report/document.ts';
import type { GradeSpec } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import type { ClassDocument, ClassSummary, SubmissionGrade } from './class-document.ts';
import { type Graded, othersAmong } from './copies.ts';
import { withJudgedResults } from './judged-results.ts';
import { documentOf, type RunFacts } from './make-class-document.ts';
import { gradeSubmission } from './submission-grade.ts';
import { resemblances } from './suspects.ts';
import type { TestMarks } from './test-marks.ts';

type Suspects = ClassSummary['suspects'];
type Copies = Omit<StoredCopy, 'names'> & { ids: Set<string> };

/** A student of a sealed run, with the id under which the marks are stored. */
type Marked = Graded & { storedId: string | undefined };

/**
 * The grades of a run of another edition, from the marks that it has stored. A student without such marks stays incomplete.
 *
 * @param stored undefined if the run was interrupted before it wrote any grades.
 * @param keepsGrades true if the stored grades stay whole. Otherwise the entries' adjustments and times are applied again.
 */
export function sealedGrades(
  { id, spec, specDigest }: Pick<RunFacts, 'id' | 'spec' | 'specDigest'>,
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
  const runs = parts.flatMap(({ tests }) => tests);
  const summary = summaryOf(runs, parts, undefined);
  return {
    report: { version: 1, tool: 'labs', submission: entry.id, seed, parts, summary },
    evidenceFor: () => [],
    isStub: () => false,
  };
}

/**
 * The stored suspicions about today's class. The sets of copies stay, but their members are named anew, because students may
 * have left, got another id, or joined a group.
 */
export function sealedSuspects(students: readonly Marked[], stored: Suspects): Suspects {
  const others = groupBy(
    stored.filter(({ reason }) => storedCopy(reason) === undefined),
    ({ id }) => id,
  );
  const copies = setsOfCopies(stored).map(({ likeness, isOfFiles, ids }) => {
    const members = students.filter(({ storedId }) => storedId !== undefined && ids.has(storedId));
    // The same runs are worth naming only between different files.
    const keyOf = ({ grade }: Graded): string => (isOfFiles ? grade.id : grade.digest);
    return { likeness, named: othersAmong([members], students, keyOf) };
  });
  return students.flatMap(({ storedId = '', grade: { id } }) =>
    [
      ...(others.get(storedId) ?? []).map(({ reason }) => ({ reason })),
      ...copies.flatMap(({ likeness, named }) => resemblances(() => likeness, named.get(id))),
    ].map((suspicion) => ({ id, ...suspicion })),
  );
}

/** A sentence names only the first few of a set, so all that are linked by sentences belong together. */
function setsOfCopies(stored: Suspects): Copies[] {
  const all = [...new Set(stored.map(({ id }) => id))];
  let sets: Copies[] = [];
  for (const { id, reason } of stored) {
    const copy = storedCopy(reason);
    if (copy === undefined) continue;
    const named = [id, ...all.filter(copy.names)];
    const linked = sets.filter(
      ({ likeness, ids }) => likeness === copy.likeness && named.some((each) => ids.has(each)),
    );
    const ids = new Set([...named, ...linked.flatMap((set) => [...set.ids])]);
    sets = [...sets.filter((set) => !linked.includes(set)), { ...copy, ids }];
  }
  return sets;
}

/** A sealed run has its copies only as sentences. */
interface StoredCopy {
  /** The words before the names. */
  likeness: string;
  /** False if only the runs are the same. */
  isOfFiles: boolean;
  names(this: void, id: string): boolean;
}

/** Undefined for any other suspicion. */
function storedCopy(reason: string): StoredCopy | undefined {
  const [, likeness, ids] = /^(has the same files as|behaves in \d+ runs? exactly like): (.*)$/s.exec(reason) ?? [];
  if (likeness === undefined || ids?.includes(' (an earlier upload)')) return undefined;
  return { likeness, isOfFiles: likeness.startsWith('has'), names: (id) => `, ${ids}, `.includes(`, ${id}, `) };
}
