import { isAbsolute, join, resolve } from 'node:path';
import chalk from 'chalk';
import { LabsError, orError } from '../../base/errors.ts';
import { groupBy } from '../../base/group-by.ts';
import { makeFolder } from '../../base/make-folder.ts';
import { isStream } from '../../base/output-file.ts';
import { shownPath } from '../../base/paths.ts';
import { printNotes } from '../../base/print-notes.ts';
import { windowColumns } from '../../base/window-columns.ts';
import { CurrentReports, explainingClock, gradingPlan } from '../../class/autograders/autograder-job.ts';
import { refuseSubmitted } from '../../class/config/staff-scenarios.ts';
import { asideLines, leftOutIn } from '../../report/asides.ts';
import { baseSections } from '../../report/base-sections.ts';
import { causeHeading, causeText, reachOf } from '../../report/cause-text.ts';
import { type Cause, causesOf } from '../../report/causes.ts';
import { luckText, tallyLine } from '../../report/closing-lines.ts';
import { keepTests, withoutWithheld } from '../../report/combine-documents.ts';
import type { PartReport, ReportDocument } from '../../report/document.ts';
import type { ReportFacts, StubbedLab } from '../../report/format.ts';
import { closingText, partHeading } from '../../report/formats/list.ts';
import { judge } from '../../report/judgement.ts';
import { MAX_TEXT_CHARS, presentable } from '../../report/presentable.ts';
import { splitStubs } from '../../report/stubs.ts';
import { VERDICT_MARKS } from '../../report/verdict-lines.ts';
import { judgeChange } from '../../round/base/judge-change.ts';
import { readBase } from '../../round/base/read-base.ts';
import { type CiResult, explainingIn, requiredIds } from '../../round/ci-result.ts';
import { inFolder } from '../../round/in-folder.ts';
import { chooseTests } from '../../round/plan/choose-tests.ts';
import { makePlan } from '../../round/plan/make-plan.ts';
import { notBegun, notBegunNote, whereToStart } from '../../round/plan/not-begun.ts';
import type { TestOptions } from '../../round/plan/options.ts';
import { parseCount } from '../../round/plan/parse-count.ts';
import { type Plan, runsOf } from '../../round/plan/plan.ts';
import { skippedNotes, submittedNote } from '../../round/plan/scenarios/names.ts';
import { originsFor } from '../../round/plan/scenarios/origins.ts';
import { untestedGoNote } from '../../round/plan/seeking-races.ts';
import { openWorkspace, type Workspace } from '../../round/plan/workspace.ts';
import { type LoadedConfig, usualParts } from '../../runner/config/load-config.ts';
import { testsCalled } from '../../runner/config/names.ts';
import { distrustWorkingDirectory } from '../../runner/submission/trusted-folder.ts';
import { isHidden, partOf } from '../../testkit/lab-test/lab-test.ts';
import { checkFiles, printReport, reportFacts, writeReports } from '../reports.ts';
import { reportToGithub, withoutCommands } from './github-actions.ts';
import { runPlan } from './run-plan.ts';

/** The options as commander delivers them. */
export interface CiOptions extends Omit<TestOptions, 'inspect' | 'watch' | 'checkDeterminism'> {
  /** Folder for the reports. */
  reports: string;
  findCode?: boolean;
  stopAfter?: string;
  refereeBudget?: string;
  /** The commit whose rules judge the change. */
  base?: string;
}

const STANDARD_REPORTS = { junit: 'junit.xml', markdown: 'summary.md', json: 'report.json' } as const;
const WITHHELD_NOTE = 'The verdicts of hidden tests are withheld here, but these tests can still fail the job.';

/**
 * `labs ci` runs the parts that the config requires, and writes the reports that CI systems read. When a submission
 * does not build, the command still ends normally, and the reports show its tests as failed. Returns the exit code.
 */
export async function runCi(parts: readonly string[], typed: CiOptions): Promise<number> {
  // An autograder scores as `labs grade` does, which never runs a student's own tests.
  // Whose scenarios count depends on the submission's own folder, which a copy replaces below.
  const options = { ...typed, ...(typed.findCode && { originals: false }), scenarios: originsFor(typed, 'ci') };
  distrustWorkingDirectory();
  const base = options.base === undefined ? undefined : readBase(options.base);
  const given = options.findCode ? openWorkspace(options) : undefined;
  if (given !== undefined) refuseSubmitted(given.config);
  const found = given && (await (await import('../../class/autograders/find-code.ts')).findCode(given));
  const copy = found?.copy;
  const standard = Object.entries(STANDARD_REPORTS).map(([format, name]) => `${format}=${join(options.reports, name)}`);
  const report = [...standard, ...(options.report ?? [])];
  const stopAfterS = secondsIn('--stop-after', options.stopAfter);
  const refereeS = secondsIn('--referee-budget', options.refereeBudget);
  const planned = makePlan(
    'ci',
    parts,
    { ...options, report, ...(copy && { submission: copy }) },
    given?.config.warnings,
  );
  const plan = options.findCode ? gradingPlan(planned, stopAfterS) : planned;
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
  const stubs = stubsOf(plan);
  const factsNow = () => ({
    ...reportFacts(startedAtMs, plan.workspace, reports),
    stubs,
    visibility: visibilityOf(config),
  });
  const files = reports.files.map((file) => ({ ...file, path: resolve(file.path) }));
  // Such a platform also shows the job's outcome.
  const showsAll = [reports.reporter, ...files.map(({ format }) => format)].some((format) => format.showsAll);
  const inPublic = (whole: ReportDocument): ReportDocument => {
    const shown = withoutWithheld(whole, factsNow());
    const hasWithheld = countOf(shown) < countOf(whole);
    return hasWithheld && !showsAll ? withUnjudged(shown, [WITHHELD_NOTE]) : shown;
  };
  // Students can read the log and the standard reports. Any other report is there because the staff have asked for it.
  const write = (whole: ReportDocument, facts: ReportFacts, isWritten = (_path: string) => true): void => {
    const only = (some: typeof files) => ({ ...reports, files: some.filter(({ path }) => isWritten(path)) });
    writeReports(inPublic(whole), only(files.slice(0, standard.length)), facts);
    writeReports(whole, only(files.slice(standard.length)), facts);
  };
  const writeSoFar = (soFar: ReportDocument): void => write(soFar, factsNow(), (path) => !isStream(path));
  const current = stopAfterS === undefined ? undefined : new CurrentReports(stopAfterS, writeSoFar);
  const run = (each: Plan) => runPlan(each, { folder, found, current, refereeS });
  const test = async (): Promise<CiResult> => {
    if (base !== undefined) return judgeChange(plan, { base, names: parts, options: { ...options, report }, run });
    // Paths are then relative to the copy, whose place means nothing to the readers of the reports.
    const { document, explain } = await inFolder(copy ?? home, () => run(plan));
    const withNotes = (each: ReportDocument) =>
      withUnjudged(each, [...submittedNote(config.submittedScenarios), ...skippedNotes(config)]);
    return {
      document: withNotes(document),
      required: new Set(requiredIds(plan)),
      explain: explainingIn(copy ?? home, explain, withNotes),
    };
  };
  const testAndExplain = async () => {
    const { document: tested, required, explain } = await test();
    const unrequired = options.findCode ? [] : unrequiredPartsNote(plan.workspace, required);
    const verdicts = withUnjudged(tested, unrequired);
    const { exitCode } = judge(gated(showsAll ? inPublic(verdicts) : verdicts, required));
    if (explain === undefined) return { document: verdicts, required, exitCode };
    writeSoFar(verdicts);
    current?.settle(exitCode);
    const explained = await explain(explainingClock(stopAfterS)).catch(onError);
    return { document: explained ? withUnjudged(explained, unrequired) : verdicts, required, exitCode };
  };
  const { document, required, exitCode } = await withoutCommands(isText, async () => {
    const result = await withHeartbeat(testAndExplain).finally(() => current?.close());
    const seconds = ((Date.now() - startedAtMs) / 1000).toFixed(1);
    if (isText)
      console.log(`${jobLog({ ...result, document: inPublic(result.document) }, plan)}   ${chalk.dim(`${seconds} s`)}`);
    return result;
  });
  const facts = factsNow();
  printReport(document, reports, facts);
  write(document, facts);
  if (isText) console.log(`reports: ${reports.files.map(({ path }) => path).join(', ')}`);
  const shown = inPublic(document);
  const forGithub = { document: shown, gated: gated(shown, required) };
  reportToGithub(forGithub, facts, { isLog: isText, reportsFolder: options.reports });
  return exitCode;
}

function gated(document: ReportDocument, required: CiResult['required']): ReportDocument {
  return keepTests(document, (id) => required.has(id));
}

function onError(error: unknown): undefined {
  printNotes('note', [`the failures have no explanations, because of an error: ${String(error)}`]);
}

function withUnjudged(document: ReportDocument, notes: readonly string[]): ReportDocument {
  return notes.length === 0 ? document : { ...document, unjudged: [...(document.unjudged ?? []), ...notes] };
}

function countOf({ parts }: ReportDocument): number {
  return parts.flatMap(({ tests }) => tests).length;
}

function secondsIn(option: string, text: string | undefined): number | undefined {
  return text === undefined ? undefined : parseCount(option, text, 1_000_000);
}

/** The path of a folder from the working directory; undefined for that directory itself, and for a folder outside of it. */
function folderBelow(folder: string): string | undefined {
  const path = shownPath(folder);
  return path === '.' || isAbsolute(path) ? undefined : path;
}

function visibilityOf({ course, hiddenVisibility = 'visible' }: LoadedConfig): Map<string, string> {
  return new Map(course.tests.filter(isHidden).map(({ id }) => [id, hiddenVisibility]));
}

/** A sentence about the begun parts in which a regression would pass; none if each has a required test. */
export function unrequiredPartsNote(workspace: Workspace, required: ReadonlySet<string>): string[] {
  const { config } = workspace;
  const present = orError(() => testsCalled(config.course, chooseTests([], undefined, workspace)));
  if (present instanceof LabsError) return [];
  const runs = present.map((test) => ({ test, seed: config.seed }));
  const stubs = new Set(notBegun(runs, [], {}, workspace).plannedRuns);
  const begun = new Set(runs.flatMap((run) => (stubs.has(run) ? [] : partOf(run.test.id))));
  for (const id of required) begun.delete(partOf(id));
  const usual = usualParts(config);
  const parts = config.course.parts.map(({ id }) => id).filter((id) => begun.has(id) && usual.includes(id));
  if (parts.length === 0) return [];
  const subject = parts.length === 1 ? `Part ${parts[0]} is` : `Parts ${parts.join(', ')} are`;
  // We do not know the stubs of the staff's own labs.
  const state = config.handout === undefined ? 'begun, but not required' : 'not required';
  return [`${subject} ${state}. Add each finished part to ci.parts, or to this command if it names the parts.`];
}

type Outcome = Pick<CiResult, 'document' | 'required'>;

const HEARTBEAT_MS = 120_000;

/** Prints a line now and then, because some systems end a job whose log is silent for long. */
async function withHeartbeat<Result>(work: () => Promise<Result>): Promise<Result> {
  const timer = setInterval(() => console.error('note: the tests are still running'), HEARTBEAT_MS);
  return work().finally(() => clearInterval(timer));
}

/** The end of a job's log: each error once, the comparison with the base, a line for each part, and the tally. */
function jobLog({ document: exact, required }: Outcome, plan: Plan): string {
  const document = presentable(exact, MAX_TEXT_CHARS);
  const runs = document.parts.flatMap(({ tests }) => tests);
  const isList = plan.settings.style === 'list';
  const notes = [
    // The rows of the list have the other asides.
    ...asideLines(isList ? runs.filter(leftOutIn) : runs),
    ...untestedGoNote(plan.workspace.submission.goVersion, runsOf(plan)),
  ];
  const { begun, stubs } = splitStubs(document, isList ? [] : stubsOf(plan));
  const comparison = [
    ...baseSections(begun).map(({ title, lines }) => [chalk.bold(`${title}:`), ...lines].join('\n  ')),
    ...(document.unjudged ?? []),
  ];
  if (isList) return `\n${[...notes, ...comparison, closingText(document, chalk).trimEnd()].join('\n\n')}`;
  const hasRun = runs.some(({ status }) => status !== 'build-error');
  return [
    ...notes,
    ...runs.flatMap((run) => luckText(run, chalk)),
    ...causesOf(begun).map((cause) => causeInLog(cause, { document, required })),
    stubs.map(({ note }) => note).join('\n'),
    ...comparison,
    [...(hasRun ? document.parts.map((part) => partLine(part, required)) : []), tallyLine(document, chalk)].join('\n'),
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** The labs that are not begun. */
function stubsOf({ tests, workspace, settings }: Plan): StubbedLab[] {
  if (settings.code.with !== undefined) return [];
  return [...groupBy(tests, ({ test }) => test.lab ?? test.entry)].flatMap(([lab, own]) => {
    const start = whereToStart(lab, workspace.submission);
    const ids = own.map(({ test }) => test.id);
    return start ? { ids, note: notBegunNote(own[0].test, lab, start) } : [];
  });
}

/** What does not fail the job gets one line. The summary has the rest. */
function causeInLog(cause: Cause, { document, required }: Outcome): string {
  if (cause.severity === 'warning') return causeHeading(cause, chalk, reachOf(cause));
  if (!cause.outcomes.some(({ id }) => required.has(id)))
    return causeHeading(cause, chalk, `in ${cause.run.id}, which may fail`);
  const { replay, kind } = cause.failure;
  const isListed = document.base?.tests.some(({ id }) => id === cause.run.id);
  const rows = replay === '' || kind === 'build' || isListed ? [] : [`  replay    ${replay}`];
  return [causeText(cause, { paint: chalk, columns: windowColumns() }), ...rows].join('\n');
}

function partLine(part: PartReport, required: CiResult['required']): string {
  const { tests, tally } = judge({ parts: [part] });
  const { exitCode } = judge({ parts: [{ tests: part.tests.filter(({ id }) => required.has(id)) }] });
  const mark = exitCode === 0 ? chalk.green(VERDICT_MARKS.passed) : chalk.red(VERDICT_MARKS.failed);
  const open = tests.filter(({ verdict }) => verdict === 'undecided').length;
  const rest = open === 0 ? '' : `; ${open} could not be judged`;
  return `${mark} ${partHeading(part, chalk)}: ${tally.passed} of ${tests.length} tests pass${rest}`;
}
