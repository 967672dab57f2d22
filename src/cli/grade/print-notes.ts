import { ERROR_MAX, shownLine } from '../../base/shown-text.ts';

/** Prints notes on standard error, because standard output may be a file. They quote names that students chose. */
export function printNotes(kind: 'note' | 'warning', notes: Iterable<string>): void {
  for (const note of notes) console.error(`${kind}: ${shownLine(note, ERROR_MAX)}`);
}
