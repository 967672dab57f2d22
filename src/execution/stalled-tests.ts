import { type LabTest, partOf } from '../testkit/lab-test/lab-test.ts';
import { wasStopped } from '../testkit/lab-test/only-repeats.ts';
import type { RunResult } from './run-result.ts';

/** One test that repeats itself says little about the others of its part. An endless loop is certainly a bug, so one is enough. */
const STALLS_MAX = 2;

/**
 * The tests that have only repeated themselves, or have been in an endless loop. Further runs would take as long to say the
 * same. Only positions in the plan decide, so the order in which runs end does not matter.
 */
export class StalledTests {
  readonly #stalls: { test: LabTest; position: number; isEndless: boolean }[] = [];

  note(test: LabTest, position: number, run: RunResult): void {
    const isEndless = run.failure?.stuck?.isEndless === true;
    if (isEndless || wasStopped(run)) this.#stalls.push({ test, position, isEndless });
  }

  /** Tells whether a run comes after a stall of its own test, or after enough of them in its part. */
  skips(test: LabTest, position: number): boolean {
    const earlier = this.#stalls.filter((each) => each.position < position && partOf(each.test.id) === partOf(test.id));
    const tests = new Set(earlier.map((each) => each.test));
    return tests.has(test) || tests.size >= STALLS_MAX || earlier.some(({ isEndless }) => isEndless);
  }
}
