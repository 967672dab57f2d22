import { uniqueBy } from '../../../base/group-by.ts';
import { shownPath } from '../../../base/paths.ts';
import { makeDocument, type ReportDocument, type RunContext } from '../../../report/document.ts';
import { judge } from '../../../report/judgement.ts';
import type { Builds } from '../../../round/builds.ts';
import { type Explained, explainRound } from '../../../round/explain-round.ts';
import { type Plan, runContext, runsOf } from '../../../round/plan/plan.ts';
import { otherSeedsNote } from '../../../round/plan/seeds.ts';
import { untestedGoNote } from '../../../round/plan/seeking-races.ts';
import type { Reuse } from '../../../round/reuse.ts';
import type { TestRound } from '../../../round/test-round.ts';
import { concernsOneLab } from '../../../runner/verdict/build-errors.ts';
import { type FinishedRun, type PlannedRun, skippedResult } from '../../../runner/verdict/run-result.ts';
import { checkFiles, printReport, reportFacts, writeReports } from '../../reports.ts';
import { endBusy, showBusy } from '../../spinner.ts';
import { prepareRound } from './open-round.ts';
import { cachedNote, lowerLimitsNote } from './report-notes.ts';
import { interruptedText } from './running-text.ts';
import { openScreen, type Screen } from './screen.ts';
import type { Round } from './watch.ts';

const NO_RACES_NOTE = '(not checked for data races: Go’s detector needs a slower build, which --race makes)';

const INTERRUPTED_NOTE = 'Interrupted: only the runs that have ended are counted.';

interface Request {
  reuse: Reuse;
  /** The key of the only finding to show. */
  finding?: string | undefined;
  signal?: AbortSignal;
}

/**
 * Builds, runs, explains and reports a plan.
 *
 * @throws LabsError when no lab builds. If the error has a place, programs get their reports all the same.
 */
export async function runPlanned(plan: Plan, { reuse, finding, signal }: Request): Promise<Round> {
  const { workspace, notBegun } = plan;
  const { reports, pagesFolder } = plan.settings;
  checkFiles(reports);
  const startedAtMs = Date.now();
  const context = runContext(plan);
  const report = (document: ReportDocument) => {
    const facts = reportFacts(startedAtMs, workspace, reports);
    printReport(document, reports, facts);
    writeReports(document, reports, facts);
  };
  let builds: Builds | undefined;
  try {
    const round = await prepareRound(plan, { reuse, signal }, (opened) => {
      builds = opened.builds;
      const names = labsOf(opened).map(({ test }) => test.entry.name);
      return showBusy(`building ${names.join(', ')}`);
    }).finally(endBusy);
    notePrograms(round);
    const screen = await openScreen(round, { context, startedAtMs });
    const work = runAndExplain(round, screen, context);
    const { results: ran, layers } = await withEarlyReport(work, { round, screen, context });
    const results = ran.map((result) => withOnly(finding, result));
    const ofStubs = notBegun.plannedRuns.map((each) => skippedResult(each, 'not-begun'));
    const document = makeDocument([...results, ...ofStubs], { ...context, layers });
    screen.finish(document, notesOn(results, round.plan));
    report(document);
    if (pagesFolder !== undefined)
      await (await import('./write-run-pages.ts')).writeRunPages(results, pagesFolder, { round, context });
    const { tests, exitCode } = judge(document);
    const failed = tests.flatMap(({ runs }) =>
      runs.some(({ failure }) => failure !== null) ? runs.map(({ id }) => id) : [],
    );
    const ofScenarios = (round.plan.workspace.config.scenarioFiles ?? []).flatMap(({ inputs }) => inputs);
    return { exitCode, inputs: [...(await round.builds.inputs()), ...ofScenarios], failed };
  } catch (error) {
    const unbuilt = concernsOneLab(error) && error.places.length > 0 && (await builds?.resultsIfNoneBuilds());
    if (unbuilt) report(makeDocument(unbuilt, context));
    throw error;
  }
}

/** One run of each lab that the round builds first. */
function labsOf({ builds }: TestRound): PlannedRun[] {
  return uniqueBy(builds.mainRuns, ({ test }) => test.entry);
}

function notePrograms(round: TestRound): void {
  for (const { test } of labsOf(round).filter((each) => !round.builds.hasError(each))) {
    const program = round.plan.workspace.submission.programFor?.(test.entry);
    if (program !== undefined) console.error(`note: the program for ${test.entry.name} is ${shownPath(program)}`);
  }
}

async function runAndExplain(round: TestRound, screen: Screen, context: RunContext): Promise<Explained> {
  const { inspect } = round.plan.settings;
  if (inspect !== undefined) {
    const { runInspected } = await import('../../../round/run-inspected.ts');
    return { results: await runInspected(round, inspect, screen), layers: new Map() };
  }
  const explained = await explainRound(round, await round.run(screen).finally(screen.beforeRun), context);
  round.remember(explained.results);
  return explained;
}

/** Reports what is known if the work ends early. After Ctrl-C, the process then ends by that signal, as a shell expects. */
async function withEarlyReport<Result>(
  work: Promise<Result>,
  { round, screen, context }: { round: TestRound; screen: Screen; context: RunContext },
): Promise<Result> {
  const { signal } = round.tools;
  const isText = round.plan.settings.style === 'text';
  const tell = (...notes: string[]) => screen.finish(makeDocument(screen.resultsSoFar(), context), notes);
  const onInterrupt = async () => {
    const stopped = await round.running.interrupt();
    tell(INTERRUPTED_NOTE, ...(stopped ? [interruptedText(stopped)] : []));
    process.kill(process.pid, 'SIGINT');
  };
  if (isText) process.once('SIGINT', onInterrupt);
  try {
    return await work;
  } catch (error) {
    if (signal?.aborted && signal.reason.wantsReport) tell(INTERRUPTED_NOTE);
    else screen.stop();
    throw error;
  } finally {
    process.off('SIGINT', onInterrupt);
  }
}

function notesOn(results: readonly FinishedRun[], plan: Plan): string[] {
  const { command, seeds } = plan.settings;
  const { config, submission } = plan.workspace;
  const isNative = results.length > 0 && results.every(({ plannedRun }) => plannedRun.test.entry.machine === 'native');
  const isUnwatched = config.race === undefined && command !== 'replay' && isNative;
  return [
    ...(isUnwatched ? [NO_RACES_NOTE] : []),
    ...otherSeedsNote(seeds, config),
    ...lowerLimitsNote(config),
    ...untestedGoNote(submission.goVersion, runsOf(plan)),
    ...cachedNote(results),
  ];
}

/** Leaves out a run's other findings, if it has the one with this key. */
function withOnly(key: string | undefined, result: FinishedRun): FinishedRun {
  const findings = result.run.findings?.filter((finding) => finding.key === key) ?? [];
  return findings.length === 0 ? result : { ...result, run: { ...result.run, findings } };
}
