import type { ExpressionValue } from '../../testkit/lab-test/excerpt.ts';
import type { RootCause } from '../../testkit/lab-test/root-cause.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import type { FullExplanation } from '../explain/explain-run.ts';
import type { NotedPlace } from '../explain/place-of-stack.ts';
import type { SourceFiles } from '../own-code/source-files.ts';
import type { Sources } from '../slice/sources.ts';
import type { Execution, Trace } from '../slice/trace.ts';
import type { SeenLine } from '../waits/wait.ts';

/** A line at which something was seen. `file` is its path in the submission. */
export interface Subject {
  file: string;
  line: number;
  column?: number;
  note?: string | undefined;
  execution?: Execution | undefined;
  /** True if this very execution is meant, as for a crash. Otherwise it stands for all of the step with its outcome. */
  isExact?: boolean;
}

/** The choice of an excerpt: some lines of one function, with the main one first. */
export interface Passage {
  lead?: string | undefined;
  subjects: readonly [Subject, ...Subject[]];
  context?: string | undefined;
  /** True if the sentence is needless where an earlier passage has the same function. */
  isAside?: true;
  isOtherSide?: true;
  /** True if only the ranking of statements has chosen these lines. */
  isGuess?: boolean | undefined;
  /** True for a line before which labs has paused a goroutine. It is a guess, too, but keeps the place of its role. */
  isPause?: true;
}

/** The roles that passages can have, in the order of a report. A guess comes last, whatever its role. */
export const ROLES = {
  aboveTable: [
    'sleep', // where a slow client spends its time
    'restore', // a snapshot after which a replica differs
    'place', // the line or function of the heading
    'finding', // a defect that is proved at its line
    'conflict', // a pause, and what has changed meanwhile
    'step', // further lines of the wrong step or of the stack
    'snapshot', // the encoder and the decoder behind a wrong restore
    'wait',
    'pause', // one during which nothing has changed
    'slowRpc',
  ],
  belowTable: [
    'row', // the lines behind the table's rows
    'symptom', // the heading's place, if the table shows an earlier change
    'aside', // the callers of the rows' lines
  ],
} as const;

export type Role = (typeof ROLES)[keyof typeof ROLES][number];
export type PassagesByRole = Partial<Record<Role, readonly Passage[]>>;

/**
 * The values that a replay has read at an execution; empty if there was no replay, or it did not show them.
 *
 * @param isExact false for only the values that the statement had every time that it ran in this step with this outcome.
 */
export type ValuesAt = (execution: Execution, isExact: boolean) => readonly ExpressionValue[];

/** Everything that is known about a failure. */
export interface Known {
  failure: RunFailure;
  cause: RootCause;
  /** The lines that the failure proves by itself, with that of its heading first. */
  stack: readonly NotedPlace[];
  files: SourceFiles;
  full: FullExplanation | undefined;
  valuesAt: ValuesAt;
  /** True for `labs explain`. A report has one guess at most, and none beside a proved place. */
  hasAllGuesses: boolean;
}

/** The same for a run with statements. */
export type Traced = Known & { full: FullExplanation; sources: Sources };

export function subjectOf(execution: Execution): Subject {
  return { file: execution.stmt.func.file, line: execution.stmt.line, execution };
}

/** The last time in a step that a line has run, with the outcome that its note tells. */
export function executionOf(
  trace: Trace,
  seen: Pick<SeenLine, 'file' | 'line' | 'note' | 'event'> | undefined,
): Execution | undefined {
  const step = trace.run.step(seen?.event);
  if (seen === undefined || step === undefined) return undefined;
  const { file, line, note } = seen;
  const isCondition = note === 'yes' || note === 'no';
  return trace
    .executionsIn(step)
    .filter(({ stmt }) => stmt.func.file === file && stmt.line <= line && line <= stmt.lastLine)
    .findLast(({ outcome }) => !isCondition || outcome === (note === 'yes'));
}

/** Leaves out the places that are not the student's. */
export function inSubmission(places: readonly NotedPlace[], files: SourceFiles): Subject[] {
  return places.flatMap(({ file, line, column, note }) => {
    const name = files.at(file)?.name;
    return name === undefined ? [] : { file: name, line, note, ...(column && { column }) };
  });
}
