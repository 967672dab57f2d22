import { relative, sep } from 'node:path';
import { known } from '../../base/assert.ts';
import { LabsError, orError } from '../../base/errors.ts';
import { matchesGlobs } from '../../base/globs.ts';
import { printNotes } from '../../base/print-notes.ts';
import { type CurrentReports, decidedSoFar } from '../../class/autograders/autograder-job.ts';
import type { FoundCode } from '../../class/autograders/find-code.ts';
import { makeDocument, type RunContext } from '../../report/document.ts';
import type { IsOwnFile } from '../../report/hide-tests.ts';
import type { Explain, PlanResult } from '../../round/ci-result.ts';
import { explainRound, wantsExplanation } from '../../round/explain-round.ts';
import { chooseTests } from '../../round/plan/choose-tests.ts';
import { type Plan, runContext, runsOf } from '../../round/plan/plan.ts';
import { replayContext } from '../../round/plan/replay-context.ts';
import type { Workspace } from '../../round/plan/workspace.ts';
import { askReferee } from '../../runner/execution/ask-referee.ts';
import { describeMissing, findIsolation } from '../../runner/execution/isolation.ts';
import type { ProcessIsolation } from '../../runner/execution/messages.ts';
import type { Schedule } from '../../runner/execution/schedule/schedule.ts';
import { unbuiltRun } from '../../runner/execution/unbuilt-run.ts';
import { asInGrading } from '../../runner/verdict/judge-results.ts';
import { VERDICTS } from '../../runner/verdict/points.ts';
import { type FinishedRun, isFailure, type PlannedRun } from '../../runner/verdict/run-result.ts';
import { isHidden, type LabTest } from '../../testkit/lab-test/lab-test.ts';
import { isolationOf, openRound } from '../screens/round/open-round.ts';
import { createProgress } from '../screens/round/progress.ts';

interface Job {
  /** The submission that replay lines name. */
  folder: string | undefined;
  found: FoundCode | undefined;
  current: CurrentReports | undefined;
  /** The referee's budget for a package. */
  refereeS: number | undefined;
}

/** Runs and referees a plan of `labs ci`. Its explanations are left for later. */
export async function runPlan(plan: Plan, { folder, found, current, refereeS }: Job): Promise<PlanResult> {
  const { settings, workspace } = plan;
  // The readers of the reports have the submission, but not this machine's folders and files.
  const replay = replayContext(
    { with: settings.code.with ?? [], ...(folder && { submission: folder }) },
    workspace,
    true,
  );
  const context = { ...runContext(plan), replay, hiding: hidingIn(workspace) };
  const { isolation, note } = await sandboxOrNone(plan);
  if (note !== undefined) console.error(`note: ${note}`);
  const progress = await createProgress({
    plannedRuns: runsOf(plan),
    context,
    style: settings.style === 'list' ? 'list' : undefined,
    hasLog: settings.log !== undefined,
  });
  const round = openRound(plan, { isolation });
  const documentOf = (results: readonly FinishedRun[], layers?: RunContext['layers']) => {
    const reviewed = found?.withReview(results) ?? results;
    const made = makeDocument(found?.copy ? reviewed : withOneErrorIfEmpty(reviewed, workspace), {
      ...context,
      ...(layers && { layers }),
    });
    return found?.withOriginalPaths(made) ?? made;
  };
  const isWithoutPoints = (test: LabTest) =>
    plan.tests.some((each) => each.test === test && each.points === 0 && !each.isRequired);
  const counted = (results: FinishedRun[]) =>
    settings.code.findCode ? asInGrading(results, isWithoutPoints) : results;
  const withholds = (workspace.config.hiddenVisibility ?? 'visible') !== 'visible';
  const onSchedule = (schedule: Schedule) => {
    const results = new Map([...schedule.results].filter(([, each]) => isPublic(each) || !withholds));
    progress.onSchedule({ ...schedule, results });
    current?.update(() => documentOf(decidedSoFar(counted([...schedule.results.values()]))));
  };
  const playAside = (further: readonly PlannedRun[]) => {
    const budgetMs = further.find(({ together }) => together)?.together?.budgetMs;
    // The note would reveal that a withheld test has failed.
    const isTold = !withholds || ran.some((each) => isPublic(each) && isFailure(each.run));
    if (budgetMs !== undefined && isTold)
      console.error(
        `checking the failures with plain Go, on the real clock; a test that hangs gets ${budgetMs / 1_000} s`,
      );
    return round.playAside(further);
  };
  const ran = counted(await round.run({ onSchedule }).finally(progress.stop));
  const results = counted(
    await askReferee(ran, playAside, {
      all: workspace.config.handout?.originals,
      budgetMs: refereeS && 1_000 * refereeS,
    }),
  );
  current?.update(() => documentOf(results));
  const document = documentOf(results);
  printNotes('note', round.notesOn(document, context));
  // Explanations share a budget, so a hidden failure could change what the report says about a public one.
  const ofPublic = results.filter(isPublic);
  const explain: Explain = (timeS) =>
    known(round.budget, 'budget of labs ci').spendOn(timeS(), async () => {
      const { results: explained, layers } = await explainRound(round, ofPublic, context);
      const next = explained.values();
      const all = results.map((result) => {
        const told = isPublic(result) ? next.next().value : undefined;
        // A find may have been shrunk to another run.
        return told && VERDICTS[told.run.status] === VERDICTS[result.run.status] ? told : result;
      });
      return documentOf(all, layers);
    });
  return { document, results, isolation, explain: ofPublic.some(wantsExplanation) ? explain : undefined };
}

function isPublic({ plannedRun }: FinishedRun): boolean {
  return !isHidden(plannedRun.test);
}

/** A folder without any code has one thing wrong with it, and not one for each lab. */
function withOneErrorIfEmpty(results: readonly FinishedRun[], workspace: Workspace): readonly FinishedRun[] {
  if (!results.every(({ run }) => run.status === 'build-error' && run.failure?.rootCause === undefined)) return results;
  const error = orError(() => chooseTests([], undefined, workspace));
  if (!(error instanceof LabsError) || error.code !== 'no-entry') return results;
  return results.map((result) => ({ ...result, run: unbuiltRun(error.message, error) }));
}

/** Students read the reports of CI, so these never show more of a hidden test than its verdict. */
function hidingIn({ config: { handout, course }, submission }: Workspace): IsOwnFile | undefined {
  if (!course.tests.some(isHidden)) return undefined;
  if (handout === undefined) return () => true;
  return (file) => {
    const path = relative(submission.folder, file).replaceAll(sep, '/');
    return !path.startsWith('../') && matchesGlobs(handout.studentFiles ?? [], path);
  };
}

/**
 * The sandbox if it is complete on this machine. Otherwise the choice is that of `labs test`, unless `--host` is given.
 */
async function sandboxOrNone(plan: Plan): Promise<{ isolation: ProcessIsolation | undefined; note?: string }> {
  const { host, strictIsolation } = plan.settings.code;
  if (host !== undefined || strictIsolation) return { isolation: await isolationOf(plan) };
  const { isolation, missing } = findIsolation({ limits: plan.workspace.config.limits, isStrict: false });
  if (missing.length === 0) return { isolation };
  const note = `the code runs without a sandbox, which is not complete here (\`labs doctor\`):\n${describeMissing(missing)}`;
  return { isolation: undefined, note };
}
