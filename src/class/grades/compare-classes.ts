import { adjustmentLines } from './adjusted-points.ts';
import { bonusOf } from './bonus.ts';
import type { ClassDocument, SubmissionGrade } from './class-document.ts';

/** The difference between two runs in one submission's grade. */
export interface GradeChange {
  id: string;
  /** Null when there was no score. */
  before: number | null;
  after: number | null;
  /** The bonus in these scores; absent if neither has one. */
  bonus?: { before: number; after: number };
  tests: { id: string; before: number; after: number }[];
  /** The staff's decisions in words; absent if neither run has any. */
  adjustments?: { removed: string[]; added: string[]; kept: string[] };
}

export interface ClassComparison {
  /** Submissions that lost points, the greatest loss first. */
  lowered: GradeChange[];
  /** Submissions that gained points, the greatest gain first. */
  raised: GradeChange[];
  /** Submissions that changed without a change of their score, or with a score missing in one run. */
  other: GradeChange[];
  /** Ids of submissions that only one of the runs has. */
  onlyBefore: string[];
  onlyAfter: string[];
  unchanged: number;
}

/** Compares a class's grades in two runs. */
export function compareClasses(before: ClassDocument, after: ClassDocument): ClassComparison {
  const second = new Map(after.submissions.map((grade) => [grade.id, grade]));
  const first = new Set(before.submissions.map(({ id }) => id));
  const both = before.submissions.flatMap((grade) => {
    const other = second.get(grade.id);
    return other === undefined ? [] : [changeOf(grade, other)];
  });
  const changes = both.filter(isChanged);
  const by = (change: GradeChange) => (change.after ?? Number.NaN) - (change.before ?? Number.NaN);
  return {
    lowered: changes.filter((change) => by(change) < 0).sort((a, b) => by(a) - by(b)),
    raised: changes.filter((change) => by(change) > 0).sort((a, b) => by(b) - by(a)),
    other: changes.filter((change) => !(by(change) < 0 || by(change) > 0)),
    onlyBefore: before.submissions.filter(({ id }) => !second.has(id)).map(({ id }) => id),
    onlyAfter: after.submissions.filter(({ id }) => !first.has(id)).map(({ id }) => id),
    unchanged: both.length - changes.length,
  };
}

function isChanged({ before, after, tests, adjustments }: GradeChange): boolean {
  const { removed = [], added = [] } = adjustments ?? {};
  return before !== after || tests.length + removed.length + added.length > 0;
}

/** The tests whose earned or possible points differ. A test that one run lacks earns nothing there. */
export function changeOf(before: SubmissionGrade, after: SubmissionGrade): GradeChange {
  const earnings = (grade: SubmissionGrade) => new Map(grade.tests.map(({ id, earned }) => [id, earned]));
  const [was, is] = [earnings(before), earnings(after)];
  const ids = [...new Set([...was.keys(), ...is.keys()])];
  const [old, now] = [adjustmentLines(before), adjustmentLines(after)];
  const adjustments = {
    removed: old.filter((line) => !now.includes(line)),
    added: now.filter((line) => !old.includes(line)),
    kept: now.filter((line) => old.includes(line)),
  };
  return {
    id: before.id,
    before: before.score,
    after: after.score,
    ...bonusChange(before, after),
    tests: ids
      .map((id) => ({ id, before: was.get(id) ?? 0, after: is.get(id) ?? 0 }))
      .filter((test) => test.before !== test.after),
    ...(old.length + now.length > 0 && { adjustments }),
  };
}

export function bonusChange(
  old: SubmissionGrade | undefined,
  now: SubmissionGrade | undefined,
): Pick<GradeChange, 'bonus'> {
  const [before = 0, after = 0] = [old, now].map((grade) => grade && bonusOf(grade));
  return before + after > 0 ? { bonus: { before, after } } : {};
}
