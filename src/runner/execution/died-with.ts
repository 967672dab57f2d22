import type { BusyLine } from '../../testkit/lab-test/describe-busy.ts';
import { explainDeath } from '../../testkit/lab-test/explain-death.ts';
import type { StackMap } from '../submission/stack-map.ts';
import { EMPTY_RUN, type PlannedRun, type RunResult } from '../verdict/run-result.ts';
import type { Profile } from './messages.ts';
import type { WorkerDeath } from './worker-process.ts';

/** The result of a planned run whose process died before it could report one. */
export function diedWith(
  { report, isOutOfMemory, description }: WorkerDeath,
  { test }: PlannedRun,
  map: StackMap,
): RunResult {
  const lines = busiestLines(report?.samples ?? [], map);
  const where = {
    atMs: 0,
    event: 0,
    stack: lines[0]?.stack ?? '',
    evidence: [],
    ...(test.scenario && { scenario: test.scenario.at }),
  };
  if (report !== undefined) {
    const { death, activity, isInCall } = report;
    const [status, explained] = explainDeath(death, test, where, { activity, lines, isInCall });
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

/** The student's lines with their shares of the samples, the busiest one first. A call of a library counts for its line. */
function busiestLines(samples: Profile['samples'], map: StackMap): BusyLine[] {
  const lines = new Map<string, Omit<BusyLine, 'share'> & { count: number }>();
  let total = 0;
  for (const [stack, count] of samples) {
    const { frames, places } = map.mapStack(stack);
    const [[frame], [place]] = [frames, places];
    if (frame === undefined || place === undefined) continue;
    const key = `${place.file}:${place.line}`;
    const line = lines.get(key) ?? { frame, stack, count: 0 };
    lines.set(key, { ...line, count: line.count + count });
    total += count;
  }
  return [...lines.values()]
    .sort((a, b) => b.count - a.count)
    .map(({ frame, stack, count }) => ({ frame, stack, share: count / total }));
}
