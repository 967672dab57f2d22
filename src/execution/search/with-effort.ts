import type { Finding } from '../../labs/lab-test/test-run.ts';
import { withRemark } from '../../labs/lab-test/worded.ts';
import type { CellRun } from '../cell-run.ts';

/** Adds to each note about a broken rule how hard these runs have tried to turn it into harm. */
export function withEffort<Result extends { run: CellRun }>(results: readonly Result[]): Result[] {
  const harmless = results.flatMap(({ run }) => (run.failure === null && run.rules?.broken) || []);
  const counted = (count: number, noun: string) => `${count} ${noun}${count === 1 ? '' : 's'}`;
  return results.map((result) => {
    const { findings, rules } = result.run;
    if (findings === undefined || rules?.broken === undefined) return result;
    const alike = harmless.filter(({ rule }) => rule === rules.broken?.rule);
    const attempts = alike.reduce((sum, each) => sum + each.attempts, 0);
    if (attempts === 0) return result;
    const text = `labs aimed ${counted(attempts, 'schedule')} of faults at this mistake, in ${counted(alike.length, 'run')}, without harm`;
    const told = (finding: Finding) => (finding.reason === 'suspicion' ? withRemark(finding, { text }) : finding);
    return { ...result, run: { ...result.run, findings: findings.map(told) } };
  });
}
