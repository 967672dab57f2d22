/** testify begins with a stack, and says what is wrong under `Error`. An empty line comes before its diff. */
const OF_TESTIFY = /^Error Trace:\t[\s\S]*?\n\tError: +\t(.*(?:\n\t +\t.+)*)/;

/** The words of a test's complaint that belong in a heading: usually its first line. */
export function headlineOf(complaint: string): string {
  const [, error] = OF_TESTIFY.exec(complaint) ?? [];
  return error === undefined ? complaint.split('\n', 1).join('') : error.replaceAll(/\s+/g, ' ').trim();
}
