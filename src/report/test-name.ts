import type { LabTest } from '../testkit/lab-test/lab-test.ts';
import type { TestReport } from './schema.ts';

/**
 * The name by which people know a test. That is its id, as in our instructions, the config and replay tokens: `2B/backup`.
 * Only a test in the student's own `_test.go` files is known by its function, `TestBackup2B`. Commands accept both names, and
 * formats for programs have both.
 */
export function testName({ id, goName, suite }: Pick<TestReport, 'id' | 'goName' | 'suite'>): string {
  return (suite === 'handout' ? goName : undefined) ?? id;
}

/** The {@link testName} of a test that has no report yet. */
export function plannedName({ id, original, courseName }: LabTest): string {
  return (original && courseName) ?? id;
}
