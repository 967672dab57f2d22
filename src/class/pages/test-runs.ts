import type { TestReport } from '../../report/document.ts';
import type { SubmissionGrade } from '../grades/class-document.ts';

/** One run of a test, under a name that its student may know. */
interface NamedRun {
  run: TestReport;
  /** `seed 7`, or `held-out seed 1` for a seed whose number the course keeps secret. */
  name: string;
}

/** A map from test to its runs, known seeds before held-out ones. */
export function runsOf({ report }: SubmissionGrade): Map<string, NamedRun[]> {
  const byTest = new Map<string, TestReport[]>();
  for (const test of report.parts.flatMap(({ tests }) => tests)) {
    const runs = byTest.get(test.id);
    if (runs === undefined) byTest.set(test.id, [test]);
    else runs.push(test);
  }
  return new Map(
    [...byTest].map(([id, runs]) => [
      id,
      runs
        .sort((a, b) => (a.heldOut ?? 0) - (b.heldOut ?? 0))
        .map((run) => ({
          run,
          name: run.heldOut === undefined ? `seed ${run.seed}` : `held-out seed ${run.heldOut}`,
        })),
    ]),
  );
}
