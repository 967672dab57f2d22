import { shownText } from '../../base/shown-text.ts';
import type { ReportedCause } from './cause-schema.ts';

const LINE_CHARS_MAX = 200;

/** A line of the submission. */
export type QuotedLine = Omit<ReportedCause['lines'][number], 'isGuess'>;

/** The place in a heading: where the failure was observed. The mistake may be in earlier code. */
export type ProvedPlace = ReportedCause['place'];

/** Something that was seen in a run that got nowhere, and the lines at which its goroutines were. */
export type StallFact = ReportedCause['stall'][number];
export type LineRole = StallFact['lines'][number]['role'];

/** Something that has happened shortly before a failure. `who` is empty for a fault, and what is no step has no `event`. */
export type LastMoment = ReportedCause['lastMoments'][number];

/** The short history of a wrong value, or what the waiting client of a service sees. */
export type FactTable = ReportedCause['table'];

/** The limit that an explanation has met. Only the lines of the failure's own stack may then be known. */
export type ExplainingLimit = ReportedCause['leftOutAt'];

/** The mistake behind a failure, as far as a repetition of its run shows it. A long run is repeated without statements, or not at all. */
export interface RootCause extends Partial<Omit<ReportedCause, 'mistake' | 'rule'>> {
  /** Failures that share a key share a proof. Empty if nothing is known. */
  keys: string[];
  /** The wrong step in words, and the rule that it breaks, or else the decisive pause. Absent if neither is known. */
  mistake?: { step: string; rule?: string };
  lines: QuotedLine[];
}

/** A line as it is quoted: without its indentation, and with the column at which it begins. */
export function quoteLine(text: string, line: number): Pick<QuotedLine, 'line' | 'column' | 'text'> {
  return { line, column: text.length - text.trimStart().length + 1, text: shownText(text.trim(), LINE_CHARS_MAX) };
}
