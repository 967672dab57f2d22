import { LabsError } from '../../base/errors.ts';
import { listIds } from '../../base/first-names.ts';
import { assignmentsOf } from '../../runner/config/assignments.ts';
import { type LoadedConfig, usualParts } from '../../runner/config/load-config.ts';
import { namesOneTest, testsCalled } from '../../runner/config/names.ts';
import type { PlannedRun } from '../../runner/verdict/run-result.ts';
import { isSearch, type LabTest, partOf } from '../../testkit/lab-test/lab-test.ts';

/**
 * Decides which tests have to pass: those that are needed for full points, and those that were named one by one. Tests
 * that the config leaves out do not run. Challenges and tests without points run, but may fail.
 */
export class Gate {
  readonly #parts: LoadedConfig['parts'];
  readonly #named: ReadonlySet<string>;

  /** @param names the parts and tests that were asked for. */
  constructor(names: readonly string[], { course, parts }: LoadedConfig) {
    this.#parts = parts;
    const ofTests = names.filter((name) => namesOneTest(course, name));
    this.#named = new Set(testsCalled(course, ofTests).map(({ id }) => id));
  }

  isNamed(testId: string): boolean {
    return this.#named.has(testId);
  }

  /** @throws LabsError if the config leaves out all of these tests. */
  runsToMake(plannedRuns: readonly PlannedRun[]): { runs: PlannedRun[]; notes: string[] } {
    const isListed = (test: LabTest) => {
      const part = this.#parts[partOf(test.id)];
      return this.#named.has(test.id) || (isSearch(test) ? part : part?.tests[test.id]) !== undefined;
    };
    const leftOut = [...new Set(plannedRuns.map(({ test }) => test))].filter((test) => !isListed(test));
    const told = listIds(leftOut);
    const listed = plannedRuns.filter(({ test }) => isListed(test));
    if (listed.length === 0 && leftOut.length > 0) {
      throw new LabsError('no-points', `the config leaves out all tests that were asked for: ${told}`, {
        hint: 'list these tests under "parts" in the config, or run them with `labs test`',
      });
    }
    return {
      runs: listed,
      notes: leftOut.length === 0 ? [] : [`not run, because the config leaves them out: ${told}`],
    };
  }

  /** Tells whether a test has to pass. */
  counts(id: string): boolean {
    const { tests = {}, optional = [], points = 0 } = this.#parts[partOf(id)] ?? {};
    // A part without any points is one that has to pass as a whole.
    return this.#named.has(id) || (!optional.includes(id) && (tests[id] !== 0 || points === 0));
  }
}

/** The parts on the command line, or, if there are none, the parts that the config requires. */
export function requiredParts(parts: readonly string[], config: LoadedConfig): readonly string[] {
  if (parts.length > 0) return parts;
  const assigned = assignmentsOf(config).flatMap((assignment) => assignment.parts);
  return config.ci.parts ?? (assigned.length > 0 ? assigned : usualParts(config));
}
