import type { HintLevel } from '../../failures/explain/hint-for.ts';
import type { RunResult } from '../../runner/verdict/run-result.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import { worded } from '../../testkit/lab-test/worded.ts';
import type { UnitRun } from '../record/journal-record.ts';
import type { Unit } from '../record/units.ts';

/** A unit that has to run. */
export interface PendingUnit extends Unit {
  /** Number of this run of the unit, from 1. A failure has to be confirmed by a second run. */
  attempt: number;
  /** The first run, if it has a verdict by the course's checks. */
  confirms?: Required<Pick<RunResult, 'digest' | 'courseStatus'>>;
  /** The referee's budget for the test's package; absent: the usual one. */
  budgetMs?: number | undefined;
  /** Present if a failure is to be explained: the level of its hints. */
  explainsWith?: HintLevel;
}

export interface UnitResult {
  key: string;
  /** With the submission's stacks mapped. */
  run: UnitRun;
  /** The release of Go that built the code; undefined for other code, or if there is no Go. */
  goVersion?: string | undefined;
  /** CPU time. */
  durationMs: number;
}

/** A run without what depends on the machine, and what no report shows. */
export function asResult({ key }: Unit, { durationMs, courseRun, repeatedWith: _, ...run }: RunResult): UnitResult {
  const { failure, findings } = run;
  const told = {
    failure: failure && stored(failure),
    ...(courseRun?.failure && { courseFailure: stored(courseRun.failure) }),
    ...(findings && { findings: findings.map(stored) }),
  };
  return { key, run: { ...run, ...told, faults: [], losses: [], nodes: [] }, durationMs: Math.round(durationMs) };
}

/** A run folder keeps the words of a failure, and not the values behind them. */
function stored<Failure extends RunFailure>(failure: Failure): Failure {
  return { ...worded(failure), evidence: failure.evidence.map(({ action: _, clause: __, ...step }) => step) };
}

export type OnResult = (result: UnitResult) => Promise<void>;
export type IsWanted = (unit: Unit) => boolean;

/**
 * Carries out units, in any order, wherever it likes. `onResult` is awaited before the unit counts as done; a result
 * may be reported twice. A unit that has not begun may be left out once `isWanted` is false for it.
 *
 * @throws LabsError when it cannot go on; what has been reported stays valid.
 */
export interface Executor {
  run(units: readonly PendingUnit[], onResult: OnResult, isWanted?: IsWanted): Promise<void>;
  close(): Promise<void>;
}
