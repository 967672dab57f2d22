import { isAbsolute, join, relative, sep } from 'node:path';
import { matchesGlobs } from '../../base/globs.ts';
import { makeFolder } from '../../base/make-folder.ts';
import { printNotes } from '../../base/print-notes.ts';
import { shownPath } from '../../base/shown-path.ts';
import type { LoadedConfig } from '../../config/load-config.ts';
import { askReferee } from '../../execution/go-test/ask-referee.ts';
import { describeMissing, findIsolation } from '../../execution/isolation.ts';
import type { ProcessIsolation } from '../../execution/messages.ts';
import { untestedGoNote } from '../../execution/seeking-races.ts';
import { makePlan } from '../../plan/make-plan.ts';
import type { TestOptions } from '../../plan/options.ts';
import type { Plan } from '../../plan/plan.ts';
import { runsOf } from '../../plan/plan.ts';
import { replayContext } from '../../plan/replay-context.ts';
import { runContext } from '../../plan/run-context.ts';
import { openWorkspace, type Workspace } from '../../plan/workspace.ts';
import { makeDocument, type ReportDocument } from '../../report/document.ts';
import type { IsOwnFile } from '../../report/hide-tests.ts';
import { judge } from '../../report/judgement.ts';
import { explainRound, layersOf } from '../../round/explain-round.ts';
import { distrustWorkingDirectory } from '../../submission/go/toolchain.ts';
import { checkFiles, printReport, reportFacts, writeReports } from '../reports.ts';
import { isolationOf } from '../run-tests/isolation-of.ts';
import { openRound } from '../run-tests/open-round.ts';
import { createProgress } from '../run-tests/progress.ts';
import type { FoundCode } from './find-code.ts';
import { reportToGithub, withoutCommands } from './github-actions.ts';

/** The options as commander delivers them. */
export interface CiOptions extends Omit<TestOptions, 'inspect' | 'watch' | 'checkDeterminism'> {
  /** Folder for the reports. */
  reports: string;
  findCode?: boolean;
}

/**
 * `labs ci` runs the parts that the config requires, and writes the reports that CI systems read. When a submission
 * does not build, the command still ends normally, and the reports show its tests as failed. Returns the exit code.
 */
export async function runCi(parts: readonly string[], typed: CiOptions): Promise<number> {
  // An autograder scores as `labs grade` does, which never runs a student's own tests.
  const options = typed.findCode ? { ...typed, originals: false } : typed;
  distrustWorkingDirectory();
  const given = options.findCode ? openWorkspace(options) : undefined;
  const found = given && (await (await import('./find-code.ts')).findCode(given));
  const copy = found?.copy;
  const report = [...standardReports(options), ...(options.report ?? [])];
  const plan = makePlan('ci', parts, { ...options, report, ...(copy && { submission: copy }) }, given?.config.warnings);
  const { config } = plan.workspace;
  const { reports, style } = plan.settings;
  printNotes('note', plan.notes);
  makeFolder(options.reports, 'name another one with --reports DIR');
  checkFiles(reports);
  const startedAtMs = Date.now();
  const isText = style !== undefined;
  const home = process.cwd();
  const folder = folderBelow(
    options.submission === undefined ? (found?.folder ?? home) : (given ?? plan.workspace).submission.folder,
  );
  // Paths are then relative to the copy, whose place means nothing to the readers of the reports.
  if (copy !== undefined) process.chdir(copy);
  const document = await withoutCommands(isText, () => grade(plan, { folder, found }));
  if (copy !== undefined) process.chdir(home);
  const facts = { ...reportFacts(startedAtMs, config.title, reports), visibility: visibilityOf(config) };
  printReport(document, reports, facts);
  writeReports(document, reports, facts);
  if (isText) console.log(`reports: ${reports.files.map(({ path }) => path).join(', ')}`);
  const gated = requiredPart(document, plan);
  reportToGithub({ document, gated }, facts, { isLog: isText, reportsFolder: options.reports });
  return judge(gated).exitCode;
}

/** The document with only the tests that have to pass. */
function requiredPart(document: ReportDocument, { tests }: Plan): ReportDocument {
  const optional = new Set(tests.flatMap(({ test, isRequired }) => (isRequired ? [] : test.id)));
  const parts = document.parts.map((part) => ({ ...part, tests: part.tests.filter(({ id }) => !optional.has(id)) }));
  return { ...document, parts };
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
  plan: Plan,
  { folder, found }: { folder: string | undefined; found: FoundCode | undefined },
): Promise<ReportDocument> {
  const { settings, workspace } = plan;
  const plannedRuns = runsOf(plan);
  // The readers of the reports have the submission, but not this machine's folders and files.
  const replay = replayContext(
    { with: settings.code.with ?? [], ...(folder && { submission: folder }) },
    workspace,
    true,
  );
  const context = { ...runContext(plan), replay, hiding: hidingIn(workspace) };
  const isolation = await sandboxOrNone(plan);
  // Some systems end a job whose log is silent for long.
  const progress = await createProgress({
    plannedRuns,
    context,
    style: settings.style,
    hasLog: settings.log !== undefined,
  });
  const round = openRound(plan, { isolation });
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
