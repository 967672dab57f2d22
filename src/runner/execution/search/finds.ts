import { remembered } from '../../../base/remembered.ts';
import { isSearch, partOf } from '../../../testkit/lab-test/lab-test.ts';
import { remark } from '../../../testkit/lab-test/remarks.ts';
import type { Finding } from '../../../testkit/lab-test/test-run.ts';
import { withRemark } from '../../../testkit/lab-test/worded.ts';
import { type FinishedRun, isFailure, type RunResult } from '../../verdict/run-result.ts';
import { KnownCauses } from './known-causes.ts';

/** Marks the failures of searches that have a new cause, and leaves out the others. A search without a new one keeps its first. */
export function withFinds(results: readonly FinishedRun[]): FinishedRun[] {
  const causesOf = remembered((_part: string) => new KnownCauses());
  const finds = results.filter(
    ({ plannedRun, run }) => causesOf(partOf(plannedRun.test.id)).add(plannedRun, run) && isSearch(plannedRun.test),
  );
  const shown = new Set(finds.map(({ plannedRun }) => plannedRun.test.id));
  return results.flatMap((result): FinishedRun[] => {
    const { test } = result.plannedRun;
    if (!isSearch(test) || !isFailure(result.run)) return [result];
    if (finds.includes(result)) return [{ ...result, isFind: true }];
    if (shown.has(test.id)) return [];
    shown.add(test.id);
    return [result];
  });
}

/** Adds to each note about a broken rule how hard these runs have tried to turn it into harm. */
export function withEffort<Result extends { run: RunResult }>(results: readonly Result[]): Result[] {
  const harmless = results.flatMap(({ run }) => (run.failure === null && run.rules?.broken) || []);
  return results.map((result) => {
    const { findings, rules } = result.run;
    if (findings === undefined || rules?.broken === undefined) return result;
    const alike = harmless.filter(({ rule }) => rule === rules.broken?.rule);
    const attempts = alike.reduce((sum, each) => sum + each.attempts, 0);
    if (attempts === 0) return result;
    const effort = remark({ kind: 'harmless-attempts', schedules: attempts, runs: alike.length });
    // The search may have aimed at another suspicion, which is too doubtful to be shown.
    const key = `suspicion ${rules.broken.rule}`;
    const told = (finding: Finding) => (finding.key === key ? withRemark(finding, effort) : finding);
    return { ...result, run: { ...result.run, findings: findings.map(told) } };
  });
}
