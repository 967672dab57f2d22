import { NOTICE_LEVEL } from '../../../harness/nodes/diagnostic.ts';
import { HOLD_LEVEL } from '../../../harness/nodes/hold.ts';
import { READING_LEVEL } from '../../../harness/nodes/variables/reading.ts';

/** Begins a line that is a note of the student (`src/languages/go/guest/tester1/annotate.go`), a hold, a counter, a notice or a reading. */
const MARK = '\u0001';

/** The level of the line with which a program tells of a package counter (`shared-counters.ts`). */
export const COUNTER_LEVEL = 'counter';

export function consoleLine(level: string, text: string): string {
  return `${MARK}${level} ${text}`;
}

/** The level of a line that a program has printed, and its text. */
export function readConsoleLine(line: string): { level: string; text: string } {
  const level =
    line.startsWith(MARK) &&
    ['note', COUNTER_LEVEL, HOLD_LEVEL, NOTICE_LEVEL, READING_LEVEL].find((name) => line.startsWith(`${MARK}${name} `));
  return level ? { level, text: line.slice(level.length + 2) } : { level: 'log', text: line };
}

export function isReading(line: string): boolean {
  return readConsoleLine(line).level === READING_LEVEL;
}

/** False for the program's own output. */
export function isForHarness(level: string): boolean {
  return level === COUNTER_LEVEL || level === HOLD_LEVEL || level === NOTICE_LEVEL || level === READING_LEVEL;
}
