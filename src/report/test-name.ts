import type { LabTest } from '../testkit/lab-test/lab-test.ts';
import type { TestReport } from './schema.ts';

/**
 * The name by which people know a test. That is its id, as in our instructions, the config and replay tokens: `2B/backup`.
 * Only a test in the student's own `_test.go` files is known by its function, `TestBackup2B`, and so is the port that runs
 * beside it. Commands accept both names, and formats for programs have both.
 */
export function testName({
  id,
  goName,
  suite,
  portOf,
}: Pick<TestReport, 'id' | 'goName' | 'suite' | 'portOf'>): string {
  return (suite === 'handout' || portOf !== undefined ? goName : undefined) ?? id;
}

/** The {@link testName} of a test that has no report yet. @param planned the tests of the same command. */
export function plannedName(test: LabTest, planned: readonly LabTest[]): string {
  const original = test.original ? test : planned.find(({ ports }) => ports?.includes(test));
  return original?.courseName ?? test.id;
}
