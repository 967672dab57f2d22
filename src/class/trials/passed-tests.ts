import { buildId } from '../../base/build-id.ts';
import { digestOf, readCachedJson, writeCached } from '../../runner/submission/cache.ts';
import { type GradeSpec, testOfSpec } from '../record/grade-spec.ts';
import { type Code, seedsOf } from '../record/units.ts';

/**
 * Remembers the tests that a solution has passed, so that grading, exporting and handing out try a version of a lab only once.
 * A handout's tests are never remembered, because their trial also measures this computer.
 */
export class PassedTests {
  readonly #spec: GradeSpec;
  readonly #code: Code;
  readonly #packages: Uint8Array;

  /** @param packages the archive of the course's npm packages. */
  constructor(spec: GradeSpec, code: Code, packages: Uint8Array = new Uint8Array()) {
    this.#spec = spec;
    this.#code = code;
    this.#packages = packages;
  }

  /** The time that grading a test has taken; undefined unless the solution has passed it. */
  gradingMs(testId: string): number | undefined {
    const entry = this.#entryOf(testId);
    const stored = entry && readCachedJson(entry);
    return typeof stored === 'number' ? stored : undefined;
  }

  add(testId: string, gradingMs: number): void {
    const entry = this.#entryOf(testId);
    if (entry !== undefined) writeCached(entry, JSON.stringify(gradingMs));
  }

  #entryOf(testId: string): string | undefined {
    const { kind, name, scenario } = testOfSpec(this.#spec, testId);
    if (kind !== 'declared') return undefined;
    const { suite, strict, race, waive, limits, entries } = this.#spec;
    const seeds = seedsOf(this.#spec, testId, this.#code).map(({ seed }) => seed);
    const settings = JSON.stringify({ name, seeds, suite, strict, race, waive, limits, entries });
    return `solution-${digestOf(buildId(), this.#code.digest, this.#packages, scenario.script.digest, settings)}`;
  }
}
