import { isAbsolute, join, relative, sep } from 'node:path';
import { matchesGlobs } from '../../base/globs.ts';
import { makeFolder } from '../../base/make-folder.ts';
import { printNotes } from '../../base/print-notes.ts';
import { shownPath } from '../../base/shown-path.ts';
import { findAssignment } from '../../config/assignments.ts';
import { describeLeftOut } from '../../config/handout/list-tests.ts';
import type { LoadedConfig } from '../../config/load-config.ts';
import { askReferee } from '../../execution/go-test/ask-referee.ts';
import { describeMissing, findIsolation } from '../../execution/isolation.ts';
import type { ProcessIsolation } from '../../execution/messages.ts';
import { isHeldOriginal, type PlannedRun } from '../../execution/plan.ts';
import { untestedGoNote } from '../../execution/seeking-races.ts';
import { isExpected } from '../../plan/choose-tests.ts';
import type { TestOptions } from '../../plan/options.ts';
import { planReports, styleOf } from '../../plan/plan-reports.ts';
import { replayContext } from '../../plan/replay-context.ts';
import { requiredParts } from '../../plan/required-parts.ts';
import { openWorkspace, type Workspace } from '../../plan/workspace.ts';
import { makeDocument, type ReportDocument } from '../../report/document.ts';
import type { IsOwnFile } from '../../report/hide-tests.ts';
import { judge } from '../../report/judgement.ts';
import { distrustWorkingDirectory } from '../../submission/go/toolchain.ts';
import { isSearch } from '../../testkit/lab-test/lab-test.ts';
import { checkFiles, printReport, reportFacts, writeReports } from '../reports.ts';
import { explainRound, layersOf } from '../run-tests/explain-round.ts';
import { isolationOf } from '../run-tests/isolation-of.ts';
import { handoutRuns, planFor } from '../run-tests/plan-for.ts';
import { createProgress } from '../run-tests/progress.ts';
import { runContext } from '../run-tests/run-context.ts';
import { TestRound } from '../run-tests/test-round.ts';
import type { FoundCode } from './find-code.ts';
import { Gate } from './gate.ts';
import { reportToGithub, withoutCommands } from './github-actions.ts';

/** The options as commander delivers them. */
export interface CiOptions extends Omit<TestOptions, 'inspect' | 'watch' | 'checkDeterminism'> {
  /** Folder for the reports. */
  reports: string;
  findCode?: boolean;
  assignment?: string;
}

/**
 * `labs ci` runs the parts that the config requires, and writes the reports that CI systems read. When a submission
 * does not build, the command still ends normally, and the reports show its tests as failed. Returns the exit code.
 */
export async function runCi(parts: readonly string[], typed: CiOptions): Promise<number> {
  // An autograder scores as `labs grade` does, which never runs a student's own tests.
  const options = typed.findCode ? { ...typed, originals: false } : typed;
  distrustWorkingDirectory();
  const given = openWorkspace(options);
  const found = options.findCode ? await (await import('./find-code.ts')).findCode(given) : undefined;
  const copy = found?.copy;
  const workspace = copy === undefined ? given : openWorkspace({ ...options, submission: copy }, given.config.warnings);
  const { config } = workspace;
  const named = [
    ...parts,
    ...(options.assignment === undefined ? [] : findAssignment(config, options.assignment).parts),
  ];
  const isNamed = named.length > 0 || config.ci.parts !== undefined;
  const required = requiredParts(named, config).filter((part) => isNamed || isExpected(part, workspace));
  if (!isNamed) printNotes('note', describeLeftOut(config.leftOut));
  const gate = new Gate(required, config);
  // The search and the runs with holds cost no points, but their failures would fail the job.
  const isFurther = ({ test, variation }: PlannedRun) => variation !== undefined || isSearch(test);
  const planned = planFor(required, options, workspace).filter(
    (plannedRun) =>
      config.strict || !isFurther(plannedRun) || (gate.isNamed(plannedRun.test.id) && !isHeldOriginal(plannedRun)),
  );
  const plannedRuns = gate.runsToMake(planned);
  const reports = planReports({ ...options, report: [...standardReports(options), ...(options.report ?? [])] });
  makeFolder(options.reports, 'name another one with --reports DIR');
  checkFiles(reports);
  const startedAtMs = Date.now();
  const isText = styleOf(reports.reporter.name) !== undefined;
  const home = process.cwd();
  const folder = folderBelow(options.submission === undefined ? (found?.folder ?? home) : given.submission.folder);
  // Paths are then relative to the copy, whose place means nothing to the readers of the reports.
  if (copy !== undefined) process.chdir(copy);
  const document = await withoutCommands(isText, () =>
    grade(plannedRuns, options, workspace, { isText, folder, found, gate }),
  );
  if (copy !== undefined) process.chdir(home);
  const facts = { ...reportFacts(startedAtMs, config.title, reports), visibility: visibilityOf(config) };
  printReport(document, reports, facts);
  writeReports(document, reports, facts);
  if (isText) console.log(`reports: ${reports.files.map(({ path }) => path).join(', ')}`);
  const gated = gate.countingPart(document);
  reportToGithub({ document, gated }, facts, { isLog: isText, reportsFolder: options.reports });
  return judge(gated).exitCode;
}

/** The path of a folder from the working directory; undefined for that directory itself, and for a folder outside of it. */
function folderBelow(folder: string): string | undefined {
  const path = shownPath(folder);
  return path === '.' || isAbsolute(path) ? undefined : path;
}

/** Students read the reports of CI, so these never show more of a hidden test than its verdict. */
function hidingIn({ config: { handout }, submission }: Workspace): IsOwnFile | undefined {
  if (!handout?.originals.some(({ isHidden }) => isHidden)) return undefined;
  return (file) => {
    const path = relative(submission.folder, file).replaceAll(sep, '/');
    return !path.startsWith('../') && matchesGlobs(handout.studentFiles ?? [], path);
  };
}

function visibilityOf({ handout, hiddenVisibility = 'visible' }: LoadedConfig): Map<string, string> {
  return new Map(handout?.originals.filter(({ isHidden }) => isHidden).map(({ id }) => [id, hiddenVisibility]));
}

function standardReports({ reports }: CiOptions): string[] {
  return [
    `junit=${join(reports, 'junit.xml')}`,
    `markdown=${join(reports, 'summary.md')}`,
    `json=${join(reports, 'report.json')}`,
  ];
}

async function grade(
  plannedRuns: readonly PlannedRun[],
  options: CiOptions,
  workspace: Workspace,
  {
    isText,
    folder,
    found,
    gate,
  }: { gate: Gate; isText: boolean; folder: string | undefined; found: FoundCode | undefined },
): Promise<ReportDocument> {
  // The readers of the reports have the submission, but not this machine's folders and files.
  const replay = replayContext({ with: options.with ?? [], ...(folder && { submission: folder }) }, workspace, true);
  const context = { ...runContext(options, workspace), replay, hiding: hidingIn(workspace) };
  const isolation = await sandboxOrNone(options, workspace.config);
  const required = plannedRuns.filter(({ test }) => gate.counts(test.id));
  const ofHandout = handoutRuns(required, options, workspace).filter(
    (each) => workspace.config.strict || !isHeldOriginal(each),
  );
  const plan = [...plannedRuns, ...ofHandout];
  // Some systems end a job whose log is silent for long.
  const progress = await createProgress({
    plannedRuns: plan,
    context,
    style: isText ? 'list' : undefined,
    hasLog: options.verbose,
  });
  const round = new TestRound(plan, { command: 'ci', options: { ...options, looks: true }, workspace, isolation });
  const refereed = await askReferee(await round.run(progress), (further) => {
    progress.stop();
    if (further.some(({ together }) => together))
      console.error('checking the failures with plain Go, on the real clock');
    return round.playAside(further);
  });
  const results = await explainRound(round, refereed, context);
  const made = makeDocument(found?.withReview(results) ?? results, {
    ...context,
    layers: await layersOf(round, results),
  });
  const document = found?.withOriginalPaths(made) ?? made;
  progress.finish(document, [], untestedGoNote(workspace.submission.goVersion, plannedRuns));
  return document;
}

/**
 * The sandbox if it is complete on this machine. Otherwise the choice is that of `labs test`, unless `--host` is given.
 */
async function sandboxOrNone(options: CiOptions, config: LoadedConfig): Promise<ProcessIsolation | undefined> {
  if (options.host !== undefined || options.strictIsolation) return isolationOf(options, config);
  const { isolation, missing } = findIsolation({ limits: config.limits, isStrict: false });
  if (missing.length === 0) return isolation;
  console.error(
    `note: the code runs without a sandbox, which is not complete here (\`labs doctor\`):\n${describeMissing(missing)}`,
  );
  return undefined;
}
