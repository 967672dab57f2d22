import type { ExpressionValue } from '../../testkit/lab-test/excerpt.ts';
import type { Execution } from '../slice/trace.ts';

/** A line at which something was seen. `file` is its path in the submission. */
export interface Subject {
  file: string;
  line: number;
  note?: string | undefined;
  execution?: Execution | undefined;
}

/** The choice of an excerpt: some lines of one function, with the main one first. */
export interface Passage {
  lead?: string | undefined;
  subjects: readonly [Subject, ...Subject[]];
  context?: string | undefined;
}

/** The values that a replay has read at an execution; empty if there was no replay, or it did not show them. */
export type ValuesAt = (execution: Execution) => readonly ExpressionValue[];

export function subjectOf(execution: Execution, note?: string): Subject {
  return { file: execution.stmt.func.file, line: execution.stmt.line, note, execution };
}
