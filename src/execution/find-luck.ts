import { groupsOf } from '../base/group-by.ts';
import { type CellRun, isFailure, type Luck } from './cell-run.ts';
import { CellRunner, type CellRunnerOptions } from './cell-runner.ts';
import type { Cell } from './plan.ts';
import type { CellResult } from './run-cells.ts';

/** Further seeds of one test. If the course's tester fails 5 % of the runs, one of these fails with a chance of 92 %. */
const SEEDS = 50;
/** The events of all further runs of one command. They take a second or two. */
const EVENTS_MAX = 30_000;

/**
 * Tries more seeds of the course's tests that pass, although a further check has found something in their runs. If the
 * course's tester fails one of these seeds, the pass was luck. That changes no verdict and no points.
 */
export async function findLuck(results: readonly CellResult[], options: CellRunnerOptions): Promise<CellResult[]> {
  const ofCourse = results.filter(({ cell }) => !cell.test.isExtra && cell.variation === undefined);
  const doubtful = groupsOf(ofCourse, ({ cell }) => cell.test.id)
    .filter((own) => own.every(({ run }) => (run.courseStatus ?? run.status) === 'passed'))
    .filter((own) => own.some(({ run }) => failsFurtherCheck(run)));
  const lucky = new Map<CellResult, Luck>();
  const runner = new CellRunner(options);
  let eventsLeft = EVENTS_MAX;
  try {
    for (const own of doubtful) {
      const [first] = own;
      const lastSeed = Math.max(...own.map(({ cell }) => cell.seed));
      const failing: number[] = [];
      let seeds = 0;
      while (seeds < SEEDS && eventsLeft > first.run.events) {
        const cell: Cell = { test: first.cell.test, seed: lastSeed + ++seeds, variation: { checks: 'course' } };
        const { run } = await runner.judge(cell);
        // A run that has ended its process counts no events, and took long.
        eventsLeft -= run.events || eventsLeft;
        if (isFailure(run) && run.status !== 'harness-error' && run.failure?.race === undefined)
          failing.push(cell.seed);
      }
      if (failing.length > 0) lucky.set(first, { seeds, failing });
    }
  } finally {
    runner.close();
  }
  return results.map((result) => {
    const luck = lucky.get(result);
    return luck === undefined ? result : { ...result, run: { ...result.run, luck } };
  });
}

function failsFurtherCheck({ failure, findings = [] }: CellRun): boolean {
  return (failure !== null && failure.race === undefined) || findings.some(({ reason }) => reason === 'further check');
}
