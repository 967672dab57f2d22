import { explainDeath } from '../labs/lab-test/explain-death.ts';
import type { StackMap } from '../submission/stack-map.ts';
import { busiestLines } from './busiest-lines.ts';
import { type CellRun, EMPTY_RUN } from './cell-run.ts';
import type { Cell } from './plan.ts';
import type { WorkerDeath } from './worker-process.ts';

/** The result of a cell whose process died before it could report one. */
export function diedWith({ report, isOutOfMemory, description }: WorkerDeath, { test }: Cell, map: StackMap): CellRun {
  const lines = busiestLines(report?.samples ?? [], map);
  const where = { atMs: 0, event: 0, stack: lines[0]?.stack ?? '', evidence: [] };
  if (report !== undefined) {
    const { death, activity } = report;
    const [status, explained] = explainDeath(death, test, where, { activity, lines });
    const failure = { ...explained, ...(report.isInEnding && { isInEnding: true as const }) };
    return { ...EMPTY_RUN, status, failure, durationMs: death.kind === 'stuck' ? death.stepCpuMs : 1_000 * death.cpuS };
  }
  const [status, failure] = explainDeath(
    isOutOfMemory ? { kind: 'out-of-memory' } : { kind: 'ended', cause: 'exited', description },
    test,
    where,
  );
  return { ...EMPTY_RUN, status, failure };
}
