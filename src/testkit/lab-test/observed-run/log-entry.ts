/** A line of a run's log: something that a node has printed, a fault, or a step that the explanation marks. */
export interface LogEntry {
  kind: 'print' | 'fault' | 'before' | 'origin' | 'mistake' | 'consequence';
  /** The event; for a fault, half a number more than the event before it. */
  moment: number;
  atMs: number;
  /** The node's name; empty for a fault, and for output of no known node. */
  who: string;
  text: string;
  /** Present if the entry is the last of several equal ones, and stands for them all. */
  repeats?: { times: number; sinceMs: number };
}

/** Go's package `log` begins lines with the simulator's date and time. Every view of a log shows the time itself. */
export const LOG_DATE = /^(?:20\d\d\/\d\d\/\d\d )?\d\d:\d\d:\d\d(?:\.\d{6})? /;

/** The level of a print that a replay has added to the student's code. */
export const ADDED_LEVEL = 'added';

/** A printed line with its level, such as `warn: `. An added print and a panic name themselves. */
export function printedText({ level, text }: { level: string; text: string }): string {
  return ['log', ADDED_LEVEL, 'panic'].includes(level) ? text : `${level}: ${text}`;
}
