/** The id of a test in a submission's page, which is also the fragment of its address. */
export function testAnchor(testId: string): string {
  return `test-${testId.replaceAll(/[^A-Za-z0-9-]/g, (character) => (character === '/' ? '.' : '_'))}`;
}
