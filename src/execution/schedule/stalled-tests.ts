import { type LabTest, partOf } from '../../testkit/lab-test/lab-test.ts';
import { wasStopped } from '../../testkit/lab-test/only-repeats.ts';
import type { PlannedRun } from '../../verdict/planned-run.ts';
import type { RunResult } from '../../verdict/run-result.ts';

/** One test that repeats itself says little about the others of its part. */
const STALLS_MAX = 2;
/** A test in which everything blocks reaches its timeout after few events. Polling until then takes many times this number. */
const CHEAP_EVENTS_MAX = 10_000;

/**
 * The tests that have only repeated themselves, or have never come to an end. Further runs would take as long to say the
 * same. Only positions in the plan decide, so the order in which runs end does not matter.
 */
export class StalledTests {
  readonly #stalls: { test: LabTest; position: number; endsPart: boolean }[] = [];

  note({ test }: PlannedRun, position: number, run: RunResult): void {
    const isCostly = test.ports !== undefined && isCostlyTimeout(run);
    // An endless loop is certainly a bug, and `go test` also ends at a test that hangs. Correct code may reach the CPU limit.
    const endsPart = run.failure?.stuck?.loop !== undefined || isCostly;
    const isTooSlow = run.noVerdict !== undefined && run.failure?.cause === 'cpu-limit';
    if (endsPart || isTooSlow || wasStopped(run)) this.#stalls.push({ test, position, endsPart });
  }

  /** Tells whether a run comes after a stall of its own test, or after enough of them in its part. */
  skips(test: LabTest, position: number): boolean {
    const earlier = this.#stalls.filter((each) => each.position < position && partOf(each.test.id) === partOf(test.id));
    const tests = new Set(earlier.map((each) => each.test));
    return tests.has(test) || tests.size >= STALLS_MAX || earlier.some(({ endsPart }) => endsPart);
  }
}

/** A run without virtual time was cut off at a real limit. */
function isCostlyTimeout({ status, events, virtualMs, realClock }: RunResult): boolean {
  return status === 'timeout' && (events > CHEAP_EVENTS_MAX || virtualMs === 0 || realClock !== undefined);
}
