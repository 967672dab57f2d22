import { shownText } from '../../base/shown-text.ts';
import type { Certainty } from './certainty.ts';
import type { Excerpt } from './excerpt.ts';

const LINE_CHARS_MAX = 200;

/** A line of the submission. */
export interface QuotedLine {
  /** Relative to the working directory, or absolute if it lies outside. */
  file: string;
  line: number;
  column: number;
  text: string;
  /** Its outcome in the run, such as `yes` or `blocked since 3,210 ms`. */
  note?: string;
  certainty: Certainty;
}

/** The place in a heading, which the run proves. */
export type ProvedPlace = Pick<QuotedLine, 'file' | 'line' | 'column'>;

/** What a goroutine has done at a line. `from` is a caller, and `then` a condition that was checked after an RPC. */
export const LINE_ROLES = ['sends', 'from', 'then', 'loop', 'answers', 'checks', 'waits', 'returns'] as const;
export type LineRole = (typeof LINE_ROLES)[number];

/** Something that was seen in a run that got nowhere, and the lines at which its goroutines were. */
export interface StallFact {
  text: string;
  lines: (QuotedLine & { role: LineRole })[];
}

/** Something that has happened shortly before a failure. */
export interface LastMoment<Line = QuotedLine> {
  /** The number that `--at` takes; absent for what is no step, such as a fault. */
  event?: number;
  atMs: number;
  /** The subject of `text`; empty for a fault. */
  who: string;
  text: string;
  /** The statement that has done it, and its callers. */
  lines: Line[];
}

export interface TableRow {
  /** The number that `--at` takes. */
  event: number;
  /** The subject of `text`. In a history, the time comes first. */
  who: string;
  text: string;
}

/** The short history of a wrong value, or what the waiting client of a service sees. */
export interface FactTable {
  title: string;
  rows: TableRow[];
  /** The number of excerpts that come before it. */
  position: number;
  /** True if a row shows the very call for which the test has failed. */
  showsFailure?: boolean;
}

/** The limit that an explanation has met. */
export type ExplainingLimit = { memoryMb: number } | { timeS: number };

/** The mistake behind a failure, as far as a repetition of its run shows it. */
export interface RootCause {
  /** Failures that share a key share a proof. Empty if nothing is known. */
  keys: string[];
  /** The wrong step in words, and the rule that it breaks; absent if no rule is known. */
  mistake?: { step: string; rule: string; readsUnsentField?: true };
  /** Present if the record contradicts the failure's observation, which is then left out. That is a bug of `labs`. */
  isRefuted?: true;
  /** Absent if the run proves none. */
  place?: ProvedPlace;
  /** Present if the run's statements were searched for a place. A long run is repeated without them, or not at all. */
  isExamined?: true;
  /** The lines that have led to it: the proved ones, and then guesses. */
  lines: QuotedLine[];
  /** The source that a report quotes, the most important first. */
  excerpts?: Excerpt[];
  table?: FactTable;
  /** Where the code is in a run that hangs. It takes the place of the guesses. */
  stall?: StallFact[];
  /** In the order of time. */
  lastMoments?: LastMoment[];
  /** The kind of property that the record of a handout's test shows to be broken. Its tester says that only in words. */
  breaks?: 'safety' | 'liveness';
  /** Present if something was printed in the run. */
  hasOutput?: true;
  /** Present if the explanation was given up at this limit. Only the lines of the failure's own stack may then be known. */
  leftOutAt?: ExplainingLimit;
}

/** A line as it is quoted: without its indentation, and with the column at which it begins. */
export function quoteLine(text: string, line: number): Pick<QuotedLine, 'line' | 'column' | 'text'> {
  return { line, column: text.length - text.trimStart().length + 1, text: shownText(text.trim(), LINE_CHARS_MAX) };
}

/** The key of the failures that come from a field which RPCs do not send. */
export function unsentFieldKey(field: string | undefined): string {
  return `unsent field ${field}`;
}
