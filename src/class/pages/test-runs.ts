import { groupBy } from '../../base/group-by.ts';
import type { TestReport } from '../../report/document.ts';
import { runsIn, type SubmissionGrade } from '../grades/class-document.ts';

/** One run of a test, under a name that its student may know. */
interface NamedRun {
  run: TestReport;
  /** `seed 7`, or `held-out seed 1` for a seed whose number the course keeps secret. */
  name: string;
}

/** A map from test to its runs, known seeds before held-out ones. */
export function runsOf(grade: SubmissionGrade): Map<string, NamedRun[]> {
  const named = (run: TestReport) => ({ run, name: run.heldOut ? `held-out seed ${run.heldOut}` : `seed ${run.seed}` });
  const inOrder = (runs: TestReport[]) => runs.sort((a, b) => (a.heldOut ?? 0) - (b.heldOut ?? 0));
  return new Map([...groupBy(runsIn(grade), ({ id }) => id)].map(([id, runs]) => [id, inOrder(runs).map(named)]));
}
