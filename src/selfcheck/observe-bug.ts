import { referencePath } from '../base/reference-path.ts';
import type { LoadedConfig } from '../config/load-config.ts';
import { type CellResult, runCells } from '../execution/run-cells.ts';
import type { BugSymptoms } from '../failures/diagnose/hints/bug-symptoms.ts';
import { signatureOf } from '../labs/lab-test/signature.ts';
import { definedTests } from '../labs/registry.ts';
import { findSubmission } from '../submission/find-submission.ts';
import type { LabBug } from './planted-bug.ts';

export interface ObserveOptions {
  config: LoadedConfig;
  seed: number;
  jobs: number;
}

/** Runs a planted bug against the tests of its part. */
export async function runBug(bug: LabBug, { config, seed, jobs }: ObserveOptions): Promise<CellResult[]> {
  const cells = definedTests(bug.part).map((test) => ({ test, seed, variation: { checks: 'strict' } as const }));
  const entries = [...new Set(cells.map(({ test }) => test.entry))];
  const submission = await findSubmission(referencePath('labs'), config).load(entries, { patches: bug.patches });
  return runCells({ submission, cells, jobs, bail: false, limits: config.limits, consoleFd: undefined });
}

export function symptomsOf({ id, rule, hint, scenario }: LabBug, results: readonly CellResult[]): BugSymptoms {
  const failures: Record<string, string> = {};
  for (const { cell, run } of results) {
    if (run.failure !== null) failures[cell.test.id] = signatureOf(run.failure);
  }
  return { id, rule, hint, scenario, failures };
}
