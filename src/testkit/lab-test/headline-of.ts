import { aroundDifference } from '../../base/around-difference.ts';

/** testify begins with a stack, and says what is wrong under `Error`. An empty line comes before its diff. */
const OF_TESTIFY = /^Error Trace:\t[\s\S]*?\n\tError: +\t(.*(?:\n\t +\t.+)*)/;

const LINES_MAX = 6;
const VALUE_CHARS_MAX = 48;

/** The words of a test's complaint that belong in a heading: usually its first line. */
export function headlineOf(complaint: string): string {
  const [, error] = OF_TESTIFY.exec(complaint) ?? [];
  if (error !== undefined) return error.replaceAll(/\s+/g, ' ').trim();
  const [first = '', ...rest] = headLines(complaint).map((line) => line.trim());
  return [first, ...aroundDifference(rest, VALUE_CHARS_MAX)].filter(Boolean).join(' ');
}

/** The lines of a complaint that its heading does not tell. */
export function belowHeadline(complaint: string): string {
  const told = OF_TESTIFY.test(complaint) ? 0 : headLines(complaint).length;
  return complaint.trimStart().split('\n').slice(told).join('\n');
}

/** MIT's testers write "wanted:" and "got" on lines of their own, each above its value. */
function headLines(complaint: string): string[] {
  const lines = complaint.trimStart().split('\n', LINES_MAX);
  return lines[0]?.trimEnd().endsWith(':') ? lines : lines.slice(0, 1);
}
