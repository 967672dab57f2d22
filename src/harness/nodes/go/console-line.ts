import { NOTICE_LEVEL } from '../diagnostic.ts';
import { HOLD_LEVEL } from '../hold.ts';

/** Begins a line that is a note of the student (`src/sdk/go/tester1/annotate.go`), a hold or a notice. */
const MARK = '\u0001';

/** The level of a line that a program has printed, and its text. */
export function readConsoleLine(line: string): { level: string; text: string } {
  const level =
    line.startsWith(MARK) && ['note', HOLD_LEVEL, NOTICE_LEVEL].find((name) => line.startsWith(`${MARK}${name} `));
  return level ? { level, text: line.slice(level.length + 2) } : { level: 'log', text: line };
}

/** False for the program's own output. */
export function isForHarness(level: string): boolean {
  return level === HOLD_LEVEL || level === NOTICE_LEVEL;
}
