import { EXIT } from '../../../base/errors.ts';
import { printNotes } from '../../../base/print-notes.ts';
import { makeDocument } from '../../../report/document.ts';
import { noteLastRun } from '../../../round/last-run.ts';
import { makePlan } from '../../../round/plan/make-plan.ts';
import { ALL_BEGUN } from '../../../round/plan/not-begun.ts';
import type { TestOptions } from '../../../round/plan/options.ts';
import { type Plan, runContext, searchesWhileIdle, withOnlyTests } from '../../../round/plan/plan.ts';
import { pointToGoTest } from '../../../round/plan/point-to-go-test.ts';
import { codeFolderOf } from '../../../round/plan/workspace.ts';
import { type Reuse, withReuse } from '../../../round/reuse.ts';
import { isFailure, skippedResult } from '../../../runner/verdict/run-result.ts';
import { endBusy } from '../../spinner.ts';
import { prepareRound } from './open-round.ts';
import { createProgress } from './progress.ts';
import { runPlanned } from './run-planned.ts';

/** `labs test` plans, runs and reports. Returns the exit code. */
export async function runTests(names: readonly string[], options: TestOptions): Promise<number> {
  const plan = makePlan('test', names, options);
  const { workspace, settings } = plan;
  printNotes('note', plan.notes);
  if (plan.tests.length === 0 && plan.notBegun.plannedRuns.length > 0) return reportStubs(plan);
  return withReuse(settings, async (reuse) =>
    options.watch
      ? watchPlan(plan, (more) => makePlan('test', names, { ...options, ...more }, workspace.config.warnings), reuse)
      : (await runPlanned(plan, { reuse })).exitCode,
  ).catch((error: unknown) => {
    throw pointToGoTest(error, workspace, names);
  });
}

async function reportStubs(plan: Plan): Promise<number> {
  const { plannedRuns, next, notes } = plan.notBegun;
  const context = runContext(plan);
  const document = makeDocument(
    plannedRuns.map((each) => skippedResult(each, 'not-begun')),
    context,
  );
  noteLastRun(plan.workspace.submission.folder, document, [], plan.settings.code);
  (await createProgress({ plannedRuns, context, style: plan.settings.style })).finish(document, { next, notes });
  return EXIT.failed;
}

/** Each round has a plan of its own, because a save may add a test or begin a part. */
async function watchPlan(first: Plan, planAgain: (more?: TestOptions) => Plan, reuse: Reuse): Promise<number> {
  const { watch } = await import('./watch.ts');
  let latest: Plan | undefined;
  return watch(codeFolderOf(first.workspace), {
    run({ only, searches, signal }) {
      latest = latest === undefined ? first : planAgain(searches ? { search: true } : {});
      const some = { ...withOnlyTests(latest, only), notBegun: ALL_BEGUN };
      return runPlanned(some.tests.length > 0 ? some : latest, { reuse, signal });
    },
    async search(signal) {
      if (!searchesWhileIdle(first)) return false;
      const plan = planAgain({ search: true, jobs: '1' });
      const round = await prepareRound(plan, { reuse, signal });
      // If our tests do not build, there is nothing to search.
      return round.plan === plan && (await round.run()).some(({ run }) => isFailure(run));
    },
    async explain() {
      const { runExplain } = await import('../explanation/run-explain.ts');
      const { code, log } = (latest ?? first).settings;
      await runExplain(undefined, { ...code, verbose: log !== undefined }).finally(endBusy);
    },
  });
}
