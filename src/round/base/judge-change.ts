import { existsSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { git } from '../../base/git.ts';
import { shownPath } from '../../base/paths.ts';
import { shellWord } from '../../base/shell-word.ts';
import type { ComparedTest } from '../../report/base-schema.ts';
import { joinDocuments, keepTests } from '../../report/combine-documents.ts';
import type { ReportDocument } from '../../report/document.ts';
import { outcomesOf } from '../../report/test-outcome.ts';
import { type CiResult, type Explain, explainingIn, type PlanResult, requiredIds } from '../ci-result.ts';
import { inFolder } from '../in-folder.ts';
import { isInCi } from '../plan/allows-cache.ts';
import { type Plan, withOnlyTests } from '../plan/plan.ts';
import { skippedNotes } from '../plan/scenarios/names.ts';
import { basePlan, type Request } from './base-plan.ts';
import { type Comparison, compareFailures, hasFailed } from './compare-failures.ts';
import { PlanComparison } from './compare-plans.ts';
import { gapsInCode, refuseGaps } from './gaps.ts';
import { hasOtherPackages, lendPackages } from './lend-packages.ts';
import { type Base, findCommit } from './read-base.ts';
import { contentOf } from './tester-files.ts';
import { checkoutTree } from './tree.ts';
import { changedScenarioFiles, ownScenarioIds, type Side, skippedInBase, withCode } from './with-code.ts';

const NO_RULES =
  'The base has no rules for this command in this folder, so only the change’s own rules were applied. If the folder has moved, review its config.';
const OTHER_PACKAGES =
  'Some failures could not be compared with the base, because its npm packages differ. Its code also fails with the change’s packages, which may be the cause.';

interface Job extends Request {
  base: Base;
  run(plan: Plan): Promise<PlanResult>;
}

/** The change's code under one side's plan. */
interface Pass extends PlanResult {
  side: Side;
  durationMs: number;
  /** The files of the checkout in place of which the base's versions were used. */
  ruleFiles: readonly string[];
  /** The edited scenarios that do not pass. The report has the base's versions under their ids. */
  failedEdits?: readonly string[];
}

/** Runs all that the base or the change requires, and tells for each failure whether the base has it, too. */
export async function judgeChange(plan: Plan, job: Job): Promise<CiResult> {
  const { base } = job;
  const ofBase = await basePlan(base, plan, job);
  const before = ofBase && { plan: ofBase, tree: base.tree };
  const after = { plan, tree: checkoutTree() };
  const lost = before && new PlanComparison(before, after);
  const passes =
    before && lost && !lost.isAllCovered()
      ? await runBoth({ before, after, lost }, job)
      : [await runSide(after, [], job)];
  const requiredBefore = before ? requiredIds(before.plan) : [];
  const own = ownScenarioIds(plan);
  const required = new Set([...requiredBefore, ...requiredIds(plan).filter((id) => !own.includes(id))]);
  const tests: ComparedTest[] = [];
  const unjudged = new Set([
    ...(before ? skippedInBase(before, plan) : [NO_RULES]),
    ...skippedNotes(plan.workspace.config),
    ...passes
      .flatMap(({ document, failedEdits = [] }) => [
        ...failedEdits,
        ...redIds(document).filter((id) => own.includes(id) && !required.has(id)),
      ])
      .map((id) => `The change’s own scenario ${id} does not pass. It counts only once it is merged.`),
  ]);
  for (const pass of passes) {
    const { language, folder } = pass.side.plan.workspace.submission;
    const compared = (await compareWithBase(pass, required, base)).map((test): typeof test => {
      if (test.age !== 'old' || language === 'Go' || !hasOtherPackages(base, pass.side.tree.checkoutPathOf(folder)))
        return test;
      unjudged.add(OTHER_PACKAGES);
      return { ...test, age: 'unknown', base: { failed: 0, runs: 0 }, reason: 'the base asks for other npm packages' };
    });
    const setup = compared.length === 0 ? [] : replaySetup(base, pass.ruleFiles);
    tests.push(...compared.map((test) => ({ ...test, isNewlyRequired: !requiredBefore.includes(test.id), setup })));
  }
  const document = passes.map((pass) => pass.document).reduce(joinDocuments);
  const weakened = lost?.weakenedRules() ?? [];
  const comparison = {
    base: { commit: base.commit, tests, weakened },
    ...(unjudged.size > 0 && { unjudged: [...unjudged] }),
  };
  const explain: Explain = async (timeS) => {
    const documents: ReportDocument[] = [];
    for (const pass of passes) {
      // The document of a pass may lack tests that it has run.
      const ids = new Set(outcomesOf(pass.document).map(({ id }) => id));
      documents.push(pass.explain ? keepTests(await pass.explain(timeS), (id) => ids.has(id)) : pass.document);
    }
    return { ...documents.reduce(joinDocuments), ...comparison };
  };
  const hasFailures = passes.some((pass) => pass.explain);
  return { document: { ...document, ...comparison }, required, explain: hasFailures ? explain : undefined };
}

/** Runs the base's plan, and then what the change's plan adds to it. Each test ends up in one of the documents. */
async function runBoth(
  { before, after, lost }: { before: Side; after: Side; lost: PlanComparison },
  job: Job,
): Promise<Pass[]> {
  requireFolderOf(before);
  const ruleFiles = [...changedConfigs(before, after), ...lost.testerFiles, ...changedScenarioFiles(before)];
  const first = await runSide(withCode(before, after.tree, job.base.repository), ruleFiles, job);
  const requiredBefore = requiredIds(before.plan);
  const settled = redIds(first.document).filter((id) => requiredBefore.includes(id));
  const added = new PlanComparison(after, before);
  const tests = after.plan.tests.filter((each) => !added.isCovered(each) && !settled.includes(each.test.id));
  if (tests.length === 0) return [first];
  // One of the course's tests that labs cannot judge is skipped only beside our version of it.
  const ids = tests.flatMap(({ test }) => [test, ...(test.ports ?? [])].map(({ id }) => id));
  const second = await runSide({ ...after, plan: withOnlyTests(after.plan, ids) }, [], job);
  const red = redIds(second.document);
  const own = ownScenarioIds(after.plan);
  const ofSecond = tests
    .filter(
      ({ test, isRequired }) =>
        !requiredBefore.includes(test.id) || (isRequired && red.includes(test.id) && !own.includes(test.id)),
    )
    .map(({ test }) => test.id);
  return [
    { ...first, document: keepTests(first.document, (id) => !ofSecond.includes(id)) },
    {
      ...second,
      document: keepTests(second.document, (id) => ofSecond.includes(id)),
      failedEdits: red.filter((id) => own.includes(id) && !ofSecond.includes(id)),
    },
  ];
}

async function runSide(side: Side, ruleFiles: readonly string[], { base, run }: Job): Promise<Pass> {
  const startedAtMs = performance.now();
  const result = await inFolder(side.tree.workingFolder, () => run(side.plan));
  const inCheckout = (document: ReportDocument): ReportDocument =>
    JSON.parse(JSON.stringify(document), (_, value) =>
      typeof value === 'string' ? base.tree.withCheckoutPaths(side.tree.withCheckoutPaths(value)) : value,
    );
  const explain = explainingIn(side.tree.workingFolder, result.explain, inCheckout);
  return {
    ...result,
    document: inCheckout(result.document),
    explain,
    side,
    ruleFiles,
    durationMs: performance.now() - startedAtMs,
  };
}

function requireFolderOf({ plan, tree }: Side): void {
  const folder = tree.checkoutPathOf(plan.workspace.submission.folder);
  if (existsSync(folder)) return;
  throw new LabsError('no-submission', `the base tests the folder ${shownPath(folder)}, which this change lacks`, {
    hint: 'to move the code, first merge a copy with its new config, and then delete the old folder',
  });
}

function changedConfigs(before: Side, after: Side): string[] {
  const paths = [before, after].flatMap(({ plan, tree }) => {
    const { path } = plan.workspace.config;
    return path === undefined ? [] : tree.checkoutPathOf(path);
  });
  return [...new Set(paths)].filter((path) => contentOf(path) !== contentOf(before.tree.pathOf(path)));
}

function redIds(document: ReportDocument): string[] {
  return outcomesOf(document).flatMap(({ id, verdict }) => (verdict === 'failed' || verdict === 'undecided' ? id : []));
}

async function compareWithBase(pass: Pass, required: ReadonlySet<string>, base: Base): Promise<Comparison['tests']> {
  const ids = outcomesOf(pass.document).flatMap(({ id, shown }) => (hasFailed(shown) && required.has(id) ? id : []));
  if (ids.length === 0) return [];
  const change = { ...pass.side, plan: withOnlyTests(pass.side.plan, ids) };
  const { language, folder } = change.plan.workspace.submission;
  if (language !== 'Go') lendPackages(base, folder);
  const sides = { change, base: withCode(change, base.tree, base.repository) };
  const { tests, hasUnbuiltBase } = await compareFailures(sides, pass);
  if (hasUnbuiltBase) refuseGaps(base, gapsInCode(base, sides.base.plan.workspace, sides.base.tree));
  return tests;
}

/**
 * The commands after which replay lines work in another clone, beginning at its top. CI may have tested a merge commit that no
 * branch has. None of the commands overwrites an uncommitted edit.
 *
 * @param ruleFiles the files of the checkout in place of which the base's versions were used.
 */
function replaySetup({ repository, commit }: Base, ruleFiles: readonly string[]): string[] {
  const head = findCommit(repository, 'HEAD');
  if (head === undefined) return [];
  const wordOf = (path: string) => shellWord(`./${relative(repository, path).replaceAll(sep, '/')}`);
  const committed = git(repository, ['diff-tree', '-r', '-z', '--name-only', head, commit]).split('\0');
  const files = committed
    .map((name) => join(repository, name))
    .filter((path) => ruleFiles.includes(path))
    .map(wordOf);
  const isElsewhere = isInCi() || git(repository, ['rev-parse', '--abbrev-ref', 'HEAD']) === 'HEAD';
  const needed = files.length === 0 ? head : `${head} ${commit}`;
  const commands = [
    isElsewhere ? `git fetch origin ${needed} && git switch --detach ${head}` : [],
    files.length > 0 ? `git diff-tree --binary HEAD ${commit} -- ${files.join(' ')} | git apply` : [],
  ].flat();
  return commands.length === 0 || process.cwd() === repository
    ? commands
    : [...commands, `cd ${wordOf(process.cwd())}`];
}
