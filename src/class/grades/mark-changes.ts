import { isDeepStrictEqual } from 'node:util';
import { firstNames } from '../../base/first-names.ts';
import { shownLine } from '../../base/shown-text.ts';
import { scoreText } from '../../report/mark.ts';
import { shownPerson } from '../people/keys.ts';
import { decisionsOf } from '../record/adjustment-targets.ts';
import type { GradeSpec } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { timeOfEntry } from '../tables/read-time.ts';
import type { ClassDocument, SubmissionGrade } from './class-document.ts';
import { bonusChange, changeOf, type GradeChange } from './compare-classes.ts';
import { isUnfinished } from './open-reviews.ts';

/** A class at one moment. */
export interface GradedClass {
  spec: GradeSpec;
  /** In the order of the document's submissions, and under their own names even in an anonymous run. */
  entries: readonly ClassEntry[];
  document: ClassDocument;
}

export interface MarkChange extends Pick<GradeChange, 'bonus'> {
  assignment: string | undefined;
  student: string;
  /** A score, or the reason for which there is none. */
  before: number | string;
  after: number | string;
  reasons: string[];
}

interface Mark {
  spec: GradeSpec;
  entry: ClassEntry;
  grade: SubmissionGrade;
}

const REASON_CHARS_MAX = 400;
const ABSENT = 'not in the class';

/** The students whose mark, or whose use of late days, differs between two states of a class. */
export function markChanges(before: GradedClass, after: GradedClass): MarkChange[] {
  const [was, is] = [marksOf(before), marksOf(after)];
  return [...new Set([...is.keys(), ...was.keys()])].flatMap((id): MarkChange[] => {
    const [old, now] = [was.get(id), is.get(id)];
    const [from, to] = [shownMark(old), shownMark(now)];
    const student = shownPerson((now ?? old)?.grade ?? { id, student: {} });
    const change = {
      assignment: after.spec.assignment,
      student,
      before: from,
      after: to,
      ...bonusChange(old?.grade, now?.grade),
    };
    if (old === undefined) return [{ ...change, reasons: ['new in the class'] }];
    if (now === undefined) return [{ ...change, reasons: ['removed from the run, or now has a different id'] }];
    // The first verdicts of a run that was interrupted change no mark.
    if (isUnfinished(old.grade) && old.entry.replaced === undefined) return [];
    const isSame =
      from === to &&
      change.bonus?.before === change.bonus?.after &&
      old.grade.points === now.grade.points &&
      daysOf(old) === daysOf(now);
    return isSame ? [] : [{ ...change, reasons: reasonsFor(old, now) }];
  });
}

/** The changes as people read them, lowered scores first. */
export function changesText(changes: readonly MarkChange[]): string {
  if (changes.length === 0) return 'no grade has changed';
  const gain = ({ before, after }: MarkChange) =>
    typeof before === 'number' && typeof after === 'number' ? Math.sign(after - before) : 2;
  const shown = (mark: number | string, bonus?: number) => (typeof mark === 'number' ? scoreText(mark, bonus) : mark);
  const lines = changes
    .toSorted((a, b) => gain(a) - gain(b))
    .flatMap(({ assignment, student, before, after, bonus, reasons }) => [
      `  ${assignment === undefined ? '' : `${assignment}  `}${shownLine(student)}: ${shown(before, bonus?.before)} → ${shown(after, bonus?.after)}`,
      ...reasons.map((reason) => `      ${shownLine(reason, REASON_CHARS_MAX)}`),
    ]);
  return [`${changes.length} ${changes.length === 1 ? 'grade has' : 'grades have'} changed:`, ...lines].join('\n');
}

function marksOf({ spec, entries, document }: GradedClass): Map<string, Mark> {
  return new Map(
    document.submissions.flatMap((grade, place) => {
      const entry = entries[place];
      return entry === undefined ? [] : [[entry.id, { spec, entry, grade }] as const];
    }),
  );
}

function shownMark(mark: Mark | undefined): number | string {
  if (mark === undefined) return ABSENT;
  return mark.entry.student.excused === 'yes' ? 'excused' : (mark.grade.score ?? mark.grade.status);
}

function daysOf({ grade: { late, score } }: Mark): number {
  return score === null ? 0 : (late?.lateDaysUsed ?? 0);
}

/** The facts behind a mark, each with the words for its change. */
const CAUSES: Readonly<Record<string, (mark: Mark) => unknown>> = {
  'different code': ({ entry }) => entry.digest,
  'a different submission time': ({ entry }) => timeOfEntry(entry),
  'a different extension': ({ entry }) => [entry.extension?.deadlineMs, entry.extension?.days, entry.platformDeadline],
  'different late days in earlier assignments': ({ entry }) =>
    Math.max(entry.extension?.lateDaysUsed ?? 0, entry.term?.lateDaysMin ?? 0),
  'a change to "excused"': ({ entry }) => entry.student.excused === 'yes',
  'different adjustments': ({ entry }) => decisionsOf(entry.adjustments),
  'a different late policy': ({ spec }) => spec.latePolicy,
  'other points': ({ spec }) => spec.parts.map(({ tests }) => tests.map(({ id, points }) => [id, points])),
  'another rule': ({ spec }) => spec.rule,
  'different waivers': ({ spec }) => spec.waive,
};

function reasonsFor(old: Mark, now: Mark): string[] {
  const causes = Object.entries(CAUSES).flatMap(([words, fact]) =>
    isDeepStrictEqual(fact(old), fact(now)) ? [] : words,
  );
  const { late, question, score, points } = now.grade;
  const areScored = old.grade.score !== null && score !== null;
  const { tests = [], adjustments } = areScored ? changeOf(old.grade, now.grade) : {};
  const otherwise = old.grade.question === undefined ? 'different test results' : 'no longer needs review';
  const hasOtherCost = (late?.factor ?? 1) !== (old.grade.late?.factor ?? 1) || daysOf(old) !== daysOf(now);
  return [
    causes.join(', ') || (question === undefined ? otherwise : 'needs review'),
    points !== old.grade.points && `out of ${points} points instead of ${old.grade.points}`,
    ...firstNames(tests.map(({ id, before, after }) => `${id}: ${before} → ${after}`)),
    ...(adjustments?.removed ?? []).map((line) => `no longer: ${line}`),
    question ?? (hasOtherCost && (late?.explanation ?? 'no late penalty')),
  ].filter((line) => typeof line === 'string');
}
