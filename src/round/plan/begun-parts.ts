import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { makePlan } from './make-plan.ts';
import type { CodeOptions } from './options.ts';

/**
 * The parts that a plain `labs test` would run, in the order of the course.
 *
 * @throws LabsError if there is no code.
 */
export function begunParts({ cwd, submission, course, handout, studentFiles }: CodeOptions): string[] {
  const { workspace, tests } = makePlan('test', [], {
    scenarios: false,
    ...(cwd && { cwd }),
    ...(submission && { submission }),
    ...(course && { course }),
    ...(handout && { handout }),
    ...(studentFiles && { studentFiles }),
  });
  const begun = new Set(tests.map(({ test }) => partOf(test.id)));
  return workspace.config.course.parts.map(({ id }) => id).filter((id) => begun.has(id));
}
