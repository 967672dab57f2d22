/** testify begins with a stack, and says what is wrong under `Error`. An empty line comes before its diff. */
const OF_TESTIFY = /^Error Trace:\t[\s\S]*?\n\tError: +\t(.*(?:\n\t +\t.+)*)/;

const LINES_MAX = 6;
const VALUE_CHARS_MAX = 60;

/** The words of a test's complaint that belong in a heading: usually its first line. */
export function headlineOf(complaint: string): string {
  const [, error] = OF_TESTIFY.exec(complaint) ?? [];
  if (error !== undefined) return error.replaceAll(/\s+/g, ' ').trim();
  const [first = '', ...rest] = complaint.trimStart().split('\n', LINES_MAX);
  // MIT's testers write "wanted:" and "got" on lines of their own, each above its value.
  if (!first.trimEnd().endsWith(':')) return first;
  return [first.trimEnd(), ...rest.map((line) => shortened(line.trim()))].filter(Boolean).join(' ');
}

/** Values that grow by appending differ at their ends. */
function shortened(line: string): string {
  const half = VALUE_CHARS_MAX / 2;
  return line.length > VALUE_CHARS_MAX ? `${line.slice(0, half)}…${line.slice(-half)}` : line;
}
