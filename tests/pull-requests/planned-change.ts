import { vi } from 'vitest';
import { changeFiles } from '../../bench/change-files.mjs';
import { makeDocument } from '../../src/report/document.ts';
import { judgeChange } from '../../src/round/base/judge-change.ts';
import { readBase } from '../../src/round/base/read-base.ts';
import { inFolder } from '../../src/round/in-folder.ts';
import { makePlan } from '../../src/round/plan/make-plan.ts';
import { type Plan, runContext, runsOf } from '../../src/round/plan/plan.ts';
import { EMPTY_RUN } from '../../src/runner/verdict/run-result.ts';
import type { Changes } from '../go/changed-reference.ts';

/**
 * Changes a repository's files, and lets `labs ci --base HEAD` decide what to run. Nothing is built: every run passes, unless
 * `isUndecided` says otherwise.
 */
export function plannedChange(cwd: string, changes: Changes, { isUndecided = (_run) => false, ...given } = {}) {
  changeFiles(cwd, changes);
  const options = { base: 'HEAD', machine: 'wasm', reporter: 'json', ...given };
  const plans: Plan[] = [];
  const run = async (plan: Plan) => {
    plans.push(plan);
    const results = runsOf(plan).map((plannedRun) => ({
      plannedRun,
      run: { ...EMPTY_RUN, status: isUndecided(plannedRun) ? 'inconclusive' : 'passed', failure: null },
    }));
    return { results, document: makeDocument(results, runContext(plan)), isolation: undefined };
  };
  // Notes and warnings about the config would fill the log of the tests.
  const quiet = vi.spyOn(console, 'error').mockImplementation(() => {});
  return inFolder(cwd, async () => {
    const job = { base: readBase('HEAD'), names: [], options, run };
    const { document, required } = await judgeChange(makePlan('ci', [], options), job);
    return { plans, document, required: [...required], weakened: document.base.weakened };
  }).finally(() => quiet.mockRestore());
}
