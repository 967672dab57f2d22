import { relative, sep } from 'node:path';
import { LabsError, orError } from '../../base/errors.ts';
import { matchesGlobs } from '../../base/globs.ts';
import { askReferee } from '../../execution/go-test/ask-referee.ts';
import { describeMissing, findIsolation } from '../../execution/isolation.ts';
import type { ProcessIsolation } from '../../execution/messages.ts';
import type { FinishedRun } from '../../execution/run-result.ts';
import { unbuiltRun } from '../../execution/submission-fault.ts';
import { chooseTests } from '../../plan/choose-tests.ts';
import { type Plan, runsOf } from '../../plan/plan.ts';
import { replayContext } from '../../plan/replay-context.ts';
import { runContext } from '../../plan/run-context.ts';
import type { Workspace } from '../../plan/workspace.ts';
import { makeDocument, type ReportDocument } from '../../report/document.ts';
import type { IsOwnFile } from '../../report/hide-tests.ts';
import { explainRound, layersOf } from '../../round/explain-round.ts';
import { isolationOf } from '../run-tests/isolation-of.ts';
import { openRound } from '../run-tests/open-round.ts';
import { createProgress } from '../run-tests/progress.ts';
import type { FoundCode } from './find-code.ts';

/** The outcome of a whole job. */
export interface CiResult {
  document: ReportDocument;
  /** The ids of the tests that have to pass. */
  required: ReadonlySet<string>;
}

export interface PlanResult {
  document: ReportDocument;
  results: readonly FinishedRun[];
  isolation: ProcessIsolation | undefined;
}

/** Revises the results before they become a document. */
export type Review = (made: Omit<PlanResult, 'document'>) => Promise<FinishedRun[]>;

export function requiredIds({ tests }: Plan): string[] {
  return tests.flatMap(({ test, isRequired }) => (isRequired ? test.id : []));
}

/**
 * Runs, referees and explains a plan of `labs ci`.
 *
 * @param folder the submission that replay lines name.
 */
export async function runPlan(
  plan: Plan,
  { folder, found, review }: { folder: string | undefined; found: FoundCode | undefined; review: Review | undefined },
): Promise<PlanResult> {
  const { settings, workspace } = plan;
  // The readers of the reports have the submission, but not this machine's folders and files.
  const replay = replayContext(
    { with: settings.code.with ?? [], ...(folder && { submission: folder }) },
    workspace,
    true,
  );
  const context = { ...runContext(plan), replay, hiding: hidingIn(workspace) };
  const isolation = await sandboxOrNone(plan);
  const progress = await createProgress({
    plannedRuns: runsOf(plan),
    context,
    style: settings.style === 'list' ? 'list' : undefined,
    hasLog: settings.log !== undefined,
  });
  const round = openRound(plan, { isolation });
  const refereed = await askReferee(await round.run(progress).finally(progress.stop), (further) => {
    if (further.some(({ together }) => together))
      console.error('checking the failures with plain Go, on the real clock');
    return round.playAside(further);
  });
  const explained = await explainRound(round, refereed, context);
  const results = (await review?.({ results: explained, isolation })) ?? explained;
  const made = makeDocument(found?.withReview(results) ?? withOneErrorIfEmpty(results, workspace), {
    ...context,
    layers: await layersOf(round, results),
  });
  return { document: found?.withOriginalPaths(made) ?? made, results, isolation };
}

/** A folder without any code has one thing wrong with it, and not one for each lab. */
function withOneErrorIfEmpty(results: readonly FinishedRun[], workspace: Workspace): readonly FinishedRun[] {
  if (!results.every(({ run }) => run.status === 'build-error' && run.failure?.rootCause === undefined)) return results;
  const error = orError(() => chooseTests([], undefined, workspace));
  if (!(error instanceof LabsError) || error.code !== 'no-entry') return results;
  return results.map((result) => ({ ...result, run: unbuiltRun(error.message, error) }));
}

/** Students read the reports of CI, so these never show more of a hidden test than its verdict. */
function hidingIn({ config: { handout }, submission }: Workspace): IsOwnFile | undefined {
  if (!handout?.originals.some(({ isHidden }) => isHidden)) return undefined;
  return (file) => {
    const path = relative(submission.folder, file).replaceAll(sep, '/');
    return !path.startsWith('../') && matchesGlobs(handout.studentFiles ?? [], path);
  };
}

/**
 * The sandbox if it is complete on this machine. Otherwise the choice is that of `labs test`, unless `--host` is given.
 */
async function sandboxOrNone(plan: Plan): Promise<ProcessIsolation | undefined> {
  const { host, strictIsolation } = plan.settings.code;
  if (host !== undefined || strictIsolation) return isolationOf(plan);
  const { isolation, missing } = findIsolation({ limits: plan.workspace.config.limits, isStrict: false });
  if (missing.length === 0) return isolation;
  console.error(
    `note: the code runs without a sandbox, which is not complete here (\`labs doctor\`):\n${describeMissing(missing)}`,
  );
  return undefined;
}
