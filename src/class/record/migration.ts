/**
 * The only file that knows the older forms of a run folder and of an export. It gives their contents today's form, in memory.
 * `src/class/README.md` lists the formats. All folders of an older format are sealed.
 */
import { UNNAMED_COURSE } from '../../labs/courses/registry.ts';
import type { GradeSpec } from './grade-spec.ts';
import { type ClassEntry, RUN_FORMAT } from './journal-record.ts';

type Stored = Record<string, unknown>;
type Optional<T, Key extends keyof T> = Omit<T, Key> & Partial<Pick<T, Key>>;

export type StoredSpec = Optional<GradeSpec, 'edition' | 'courseId'>;
type StoredEntry = Optional<ClassEntry, 'isListed'> & { replacedAtMs?: number };

/** The last format whose journal does not cover the grades. */
const UNCOVERED_FORMAT = 7;

/**
 * The format in which a folder's journal goes on. A folder of format 7 or older must stay readable for the version that
 * graded it, which knows no record of the grades.
 */
export function continuedFormat(stored: number): number {
  return stored <= UNCOVERED_FORMAT ? UNCOVERED_FORMAT : RUN_FORMAT;
}

export function migratedSpec(stored: StoredSpec): GradeSpec {
  return { ...stored, courseId: stored.courseId ?? UNNAMED_COURSE, edition: stored.edition ?? 1 };
}

/** A record of a sealed journal; undefined for a result, which only its own edition can turn into a mark. */
export function migratedRecord(record: unknown): unknown {
  const { type, entries } = (record ?? {}) as { type?: string; entries?: unknown };
  if (type === 'unit' || type === 'solution' || type === 'bundled') return undefined;
  return type === 'class' && Array.isArray(entries) ? { type, entries: migratedEntries(entries) } : record;
}

/** The failure that a result of a sealed journal tells. A student's grade lacks it if the test is hidden. */
export interface StoredFailure {
  submissionDigest: string;
  testId: string;
  message: string;
}

export function storedFailure(record: unknown): StoredFailure | undefined {
  const message = objectIn(objectIn(record, 'run'), 'failure')?.message;
  if (!isObject(record) || record.type !== 'unit' || typeof message !== 'string') return undefined;
  return { submissionDigest: String(record.submissionDigest), testId: String(record.testId), message };
}

function migratedEntries(entries: readonly StoredEntry[]): ClassEntry[] {
  // Format 1 does not say who is in a roster. Only a roster could give a time or a missing student, though.
  const hadRoster = entries.some(({ isMissing, submittedAtMs }) => isMissing || submittedAtMs !== null);
  return entries.map(({ replacedAtMs, ...entry }) => ({
    ...entry,
    isListed: entry.isListed ?? hadRoster,
    // Nor does it say where the code was found, so any download may replace that.
    ...(entry.isListed === undefined && { isFromPossibleDownload: true }),
    // It has no reviews, and takes an unreadable submission for one that does not build.
    ...(entry.problem !== null && !entry.isMissing && { problem: null, question: entry.problem }),
    // Format 2 has only the time of the last submission that was replaced.
    ...(replacedAtMs !== undefined && !entry.replaced && { replaced: [{ digest: '', times: [replacedAtMs] }] }),
  }));
}

/** The selections of an upload's files that a run may have kept. */
export interface UploadForms<Files> {
  /** What a run keeps today. */
  own: Files;
  /** Also the files that the platform has added. */
  whole: Files;
  /** Only the files that are laid over the handout; undefined without a handout. */
  graded: Files | undefined;
}

/**
 * The form in which a run knows an upload already, or else today's. The same upload must not become a new submission.
 *
 * @returns also the stored entry if the run has only the graded files. These do not show what the student has changed or arranged.
 */
export function keptUpload<Files extends { digest: string }>(
  { own, whole, graded }: UploadForms<Files>,
  before: readonly ClassEntry[],
): { kept: Files; partial?: ClassEntry } {
  // Up to 0.5.0, a run kept only the files that are graded.
  const partial = before.find(({ digest, changedFiles }) => digest === graded?.digest && changedFiles === undefined);
  if (graded && partial) return { kept: graded, partial };
  // Up to 0.9.0, it kept the platform's files, too.
  return { kept: before.some(({ digest }) => digest === whole.digest) ? whole : own };
}

/** What the staff have written in a comment in Moodle that lacks the lines around our feedback. Up to 0.8.0, there were no such lines. */
export function withoutUnmarkedFeedback(comment: string, feedback: string): string {
  return comment === feedback ? '' : comment;
}

/** The contents of a `grades.json`. They have not been checked yet, so anything that is malformed stays as it is. */
export function migratedGrades(document: unknown): unknown {
  for (const grade of listIn(document, 'submissions')) {
    grade.leftOut ??= [];
    // Release 0.1.0 gave 0 points for a submission that it could not read. The staff should review that.
    if (grade.status === 'graded' && grade.digest === '' && grade.adjustments === undefined)
      grade.question = grade.problem;
    for (const run of listIn(grade.report, 'parts').flatMap((part) => listIn(part, 'tests'))) {
      for (const failure of [run.failure, run.courseFailure, ...listIn(run, 'findings')])
        migrateCause(objectIn(failure, 'rootCause'));
      migrateCharges(run, listIn(grade, 'tests').find(({ id }) => id === run.id) ?? {});
    }
  }
  return document;
}

/** In 0.11.0, a failed test could keep its points, and another could lose them for it. The test's grade now says so. */
function migrateCharges(run: Stored, test: Stored): void {
  const charges = listIn(run, 'charges').filter((charge) => charge.test === run.id && charge.points !== 0);
  const later = objectIn(run, 'ownFailure');
  const lines = [
    ...(run.sharedRules === undefined ? [] : ['Release 0.11.0 took no points for this failure itself.']),
    ...charges.map(
      ({ rule, seenIn }) =>
        `The test has lost points for the rule ${rule}, which is broken in ${[seenIn].flat().join(', ')}.`,
    ),
    ...(later === undefined ? [] : [`The test has lost its points for a later failure: ${later.message}`]),
  ];
  if (lines.length > 0) test.evidence = [...new Set([test.evidence ?? [], lines].flat())];
  // Such a run had no verdict on a stricter check, but earned its points.
  if (run.sharedRules !== undefined && run.status === 'inconclusive')
    Object.assign(run, { status: 'passed', failure: null });
  for (const key of ['charges', 'sharedRules', 'ownFailure']) delete run[key];
}

function migrateCause(cause: Stored | undefined): void {
  // Up to 0.10.0, a table had a heading, and the place could be a whole function, which proves nothing.
  delete objectIn(cause, 'table')?.heading;
  if (objectIn(cause, 'place')?.function !== undefined) delete cause?.place;
  // Up to 0.11.0, only guesses were marked, and the place was all that was proved.
  const place = objectIn(cause, 'place');
  const told = ['stall', 'lastMoments'].flatMap((key) => listIn(cause, key)).flatMap((each) => listIn(each, 'lines'));
  for (const code of [...listIn(cause, 'lines'), ...listIn(cause, 'excerpts'), ...told]) {
    const isPlace = code.file === place?.file && code.line === place?.line;
    code.certainty ??= code.isGuess ? 'guess' : isPlace ? 'proved' : 'seen';
  }
}

function isObject(value: unknown): value is Stored {
  return typeof value === 'object' && value !== null;
}

function objectIn(parent: unknown, key: string): Stored | undefined {
  return isObject(parent) && isObject(parent[key]) ? parent[key] : undefined;
}

function listIn(parent: unknown, key: string): Stored[] {
  const list = objectIn(parent, key);
  return Array.isArray(list) ? list.filter(isObject) : [];
}
