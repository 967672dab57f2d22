// Tries every rule of blame, and the stop of runs that repeat themselves, on the passing runs of a solution.
//   node scripts/try-rules.mjs FOLDER [PART_OR_TEST…] [--course YEAR] [--seed N]
// Prints each run that is accused or stopped, and exits with 1 if there is one, or if no run passes.
// The solution runs without a sandbox.

import { statSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { LabsError } from '../src/base/errors.ts';
import { accusationsIn } from '../src/failures/explain/accusations.ts';
import { explainRun } from '../src/failures/explain/explain-run.ts';
import { loadCode } from '../src/round/load-code.ts';
import { makePlan } from '../src/round/plan/make-plan.ts';
import { runsOf } from '../src/round/plan/plan.ts';
import { withHoldRuns } from '../src/runner/execution/holds/hold-runs.ts';
import { TestRunner } from '../src/runner/execution/test-runner.ts';
import { tokenOf } from '../src/runner/execution/token.ts';
import { wasStopped } from '../src/testkit/lab-test/only-repeats.ts';

/** Undefined if the run does not pass, and so says nothing about correct code. */
async function complaintsAbout(plannedRun, runner, submission) {
  const { run, observations } = await runner.run({ ...plannedRun, seeksRaces: false, stopsRepeats: true }, 'steps');
  if (wasStopped(run)) return (await runner.run(plannedRun)).run.failure ? undefined : ['stopped, although it passes'];
  if (run.failure !== null) {
    console.error(`${tokenOf(plannedRun)} does not pass: ${run.failure.message}`);
    return undefined;
  }
  const map = submission.sourceMap(plannedRun.test.entry.name);
  const { explanation, code } = explainRun(observations.record, null, { submission, map });
  return accusationsIn(explanation.run, code).map(({ by, text }) => `${by}: ${text}`);
}

/** Under holds, one step may run several goroutines. */
function withHolds(plannedRuns, isGo) {
  return isGo ? withHoldRuns(plannedRuns, ({ holdRuns }) => holdRuns || 1) : plannedRuns;
}

async function tryRules([folder, ...names], values) {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw new LabsError('bad-option', `expected the folder of a solution, and got '${folder}'`);
  // The config of this repository would choose the year.
  process.chdir(folder);
  const options = { ...values, submission: '.', seeds: '1', looks: true, originals: false, reporter: 'json' };
  const plan = makePlan('test', names, options);
  const { workspace } = plan;
  const plannedRuns = withHolds(runsOf(plan), workspace.submission.language === 'Go');
  const submission = await loadCode(plannedRuns, options, workspace);
  // The record of a whole run needs more memory than the run itself.
  const limits = { ...workspace.config.limits, memoryMb: 4 * workspace.config.limits.memoryMb };
  const runner = new TestRunner({ submission, limits, consoleFd: undefined });
  const counts = { passing: 0, accused: 0 };
  try {
    for (const plannedRun of plannedRuns) {
      const complaints = await complaintsAbout(plannedRun, runner, submission);
      for (const text of complaints ?? []) console.log(`${tokenOf(plannedRun)}: ${text}`);
      counts.passing += Number(complaints !== undefined);
      counts.accused += Number(complaints?.length > 0);
    }
  } finally {
    runner.close();
  }
  console.log(`${counts.passing} of ${plannedRuns.length} runs pass; ${counts.accused} of them are accused or stopped`);
  return counts.accused === 0 && counts.passing > 0 ? 0 : 1;
}

try {
  const options = { course: { type: 'string' }, seed: { type: 'string' } };
  const { positionals, values } = parseArgs({ options, allowPositionals: true });
  if (positionals.length === 0) throw new LabsError('bad-option', 'expected the folder of a solution, and got none');
  process.exitCode = await tryRules(positionals, values);
} catch (error) {
  if (!(error instanceof LabsError || error.code?.startsWith('ERR_PARSE_ARGS'))) throw error;
  console.error(
    `error: ${error.message}\nusage: node scripts/try-rules.mjs FOLDER [PART_OR_TEST…] [--course YEAR] [--seed N]`,
  );
  process.exitCode = 2;
}
