import { known } from '../../base/assert.ts';
import { groupsOf } from '../../base/group-by.ts';
import type { CellRun } from '../../execution/cell-run.ts';
import { CellRunner, type CellRunnerOptions } from '../../execution/cell-runner.ts';
import type { CellResult } from '../../execution/run-cells.ts';
import { signatureOf } from '../../labs/lab-test/signature.ts';
import { endOf, hasOwnPlace } from '../../labs/lab-test/test-run.ts';
import { detectorsOf } from '../diagnose/mistakes/find-mistake.ts';
import { explainRun } from './explain-run.ts';

/** The events of all runs that one command repeats for their hints. They take a few seconds. */
const EVENTS_MAX = 100_000;
/** A run whose messages are larger together is not recorded. */
const BYTES_MAX = 100_000_000;

/**
 * Gives the first failing run of each test the hint that follows from its story. If that would take long, each kind of failure
 * has its turn before any has a second one.
 */
export async function addHints(results: readonly CellResult[], options: CellRunnerOptions): Promise<CellResult[]> {
  const firsts = groupsOf(
    results.filter(({ run }) => mayHaveStory(run)),
    ({ cell }) => cell.test.id,
  ).map(([first]) => first);
  const kinds = groupsOf(firsts, ({ run }) => signatureOf(known(endOf(run), 'failure with a story'))).map(
    ([first]) => first,
  );
  const hinted = new Map<CellResult, CellResult>();
  const runner = new CellRunner(options);
  let eventsLeft = EVENTS_MAX;
  try {
    for (const result of new Set([...kinds, ...firsts])) {
      if (result.run.events > eventsLeft) continue;
      eventsLeft -= result.run.events;
      hinted.set(result, { ...result, run: await withHint(result, runner) });
    }
  } finally {
    runner.close();
  }
  return results.map((result) => hinted.get(result) ?? result);
}

/** Repeats a run that failed, and takes its hint from its story. Nothing else changes, however the repetition ends. */
export async function withHint({ cell, run }: CellResult, runner: CellRunner): Promise<CellRun> {
  const failure = endOf(run);
  // The tests of standalone programs follow the messages themselves.
  if (failure === undefined || !mayHaveStory(run) || cell.test.entry.standalone) return run;
  try {
    const { run: again, observations } = await runner.run(cell, 'events');
    if (observations.record === undefined || again.digest !== run.digest) return run;
    const { hint } = explainRun(observations.record, failure) ?? failure;
    if (run.failure !== null) return { ...run, failure: { ...failure, hint } };
    return { ...run, findings: (run.findings ?? []).map((each) => (each === failure ? { ...each, hint } : each)) };
  } catch {
    // A submission can send anything. Its verdict stands without a hint.
    return run;
  }
}

function mayHaveStory(run: CellRun): boolean {
  const { status, digest, bytes } = run;
  const failure = endOf(run);
  if (failure === undefined || hasOwnPlace(failure) || digest === '' || bytes > BYTES_MAX) return false;
  // Code that has reached a limit of the machine would take as long again. Its failure has a hint of its own.
  if (status === 'livelock' || failure.cause === 'cpu-limit') return false;
  return detectorsOf(failure).length > 0 || failure.kind === 'safety';
}
