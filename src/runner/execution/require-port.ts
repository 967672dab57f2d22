import { LabsError } from '../../base/errors.ts';
import type { LabTest } from '../../testkit/lab-test/lab-test.ts';

/**
 * @param what something that changes or measures a run from within: `labs shrink`.
 * @throws LabsError for a handout's own test, whose tester makes the faults itself.
 */
export function requirePort({ id, original }: LabTest, what: string): void {
  if (original === undefined) return;
  throw new LabsError('bad-option', `${what} needs one of our tests, but ${id} is the course’s test`, {
    hint: `to try other runs of it, use \`labs test ${id} --seeds 100\``,
  });
}
