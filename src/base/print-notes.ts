import { ERROR_MAX, shownLine } from './shown-text.ts';

/** Prints notes on standard error, because standard output may be a file. They quote names that students chose. */
export function printNotes(kind: 'note' | 'warning', notes: Iterable<string>): void {
  for (const note of notes) console.error(`${kind}: ${shownLine(note, ERROR_MAX)}`);
}

/** A note that an option has no effect, if the condition holds. @param reason begins with its conjunction or preposition. */
export function noEffect(condition: unknown, option: string, reason: string): string[] {
  return condition ? [`${option} has no effect ${reason}`] : [];
}

/** Prints that note. */
export function noteNoEffect(condition: unknown, option: string, reason: string): void {
  printNotes('note', noEffect(condition, option, reason));
}
