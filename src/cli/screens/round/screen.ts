import { sep } from 'node:path';
import chalk from 'chalk';
import { packagePath } from '../../../base/package-path.ts';
import { shownPath } from '../../../base/paths.ts';
import { printNotes } from '../../../base/print-notes.ts';
import { shownLine } from '../../../base/shown-text.ts';
import { windowColumns } from '../../../base/window-columns.ts';
import { layOut, rowsOf } from '../../../base/wrap-text.ts';
import { isInSuite, testsOf } from '../../../labs/courses/course.ts';
import { type Cause, causesOf, labelOf } from '../../../report/causes.ts';
import type { NextStep } from '../../../report/closing-lines.ts';
import type { FailureReport, ReportDocument, RunContext, TestReport } from '../../../report/document.ts';
import { outcomesOf, type TestOutcome } from '../../../report/test-outcome.ts';
import { type Changes, noteLastRun } from '../../../round/last-run.ts';
import { type Plan, runsOf } from '../../../round/plan/plan.ts';
import { sameCodeOptions } from '../../../round/plan/replay-context.ts';
import { isInteractive } from '../../../round/plan/schedule-rules.ts';
import type { Workspace } from '../../../round/plan/workspace.ts';
import type { RoundListener, TestRound } from '../../../round/test-round.ts';
import type { LoadedConfig } from '../../../runner/config/load-config.ts';
import type { Schedule } from '../../../runner/execution/schedule/schedule.ts';
import { joinToken } from '../../../runner/execution/token.ts';
import { type FinishedRun, isPending, skippedResult } from '../../../runner/verdict/run-result.ts';
import { partOf } from '../../../testkit/lab-test/lab-test.ts';
import { AnswersSoFar } from './answers-so-far.ts';
import { createProgress } from './progress.ts';
import { passedNote } from './report-notes.ts';
import { waitingLine } from './wishes.ts';

const NAMES_MAX = 2;
const NEVER_SLEEPS = 'runs without a pause, which makes the tests slow: put time.Sleep into it, or let it wait';
const UNFINISHED = 'finishes the explanation, which takes longer';

/** What `labs test` shows to people: the answers so far while tests run, and then the report. */
export interface Screen extends RoundListener {
  /** For the report of a command that ends early. */
  resultsSoFar(): FinishedRun[];
  finish(document: ReportDocument, notes: readonly string[]): void;
  stop(): void;
}

export async function openScreen(
  round: TestRound,
  { context, startedAtMs }: { context: RunContext; startedAtMs: number },
): Promise<Screen> {
  const { settings, workspace, notBegun: stubs } = round.plan;
  const { style } = settings;
  const hasLog = settings.log !== undefined;
  const title = reportTitle(workspace);
  // The first log comes before the first result.
  if (hasLog && style && title) console.log(`${chalk.dim(title)}\n`);
  const progress = await createProgress({
    plannedRuns: runsOf(round.plan),
    context,
    style,
    startedAtMs,
    title: hasLog ? undefined : title,
    hasLog,
    oldestRun: () => round.running.oldest,
  });
  const answers = progress.showSoFar && new AnswersSoFar(round, context, progress.showSoFar);
  let latest: Schedule | undefined;
  return {
    onSchedule(schedule) {
      latest = schedule;
      progress.onSchedule(schedule);
      answers?.note(schedule);
    },
    onBusyLoop(place) {
      if (style !== undefined) progress.note(`the loop around ${shownLine(place)} ${NEVER_SLEEPS}`);
    },
    onRealClock(reason) {
      // The report gives the reason, too, so only somebody who is watching needs it now.
      if (answers) progress.note(`a test moves to the real clock, which is slow: ${reason}`);
    },
    onEarlyFailure: (result) => answers?.noteEarly(result),
    beforeRun: () => answers?.explaining,
    resultsSoFar: () =>
      [...(latest?.results.values() ?? [])].flatMap((result) => {
        const known = answers?.known(result) ?? result;
        if (!isPending(result.run)) return known;
        // A run may have failed already, while the course's verdict on it is still open.
        return [...(isPending(known.run) ? [] : [known]), skippedResult(result.plannedRun, 'interrupted')];
      }),
    stop: progress.stop,
    finish(whole, notes) {
      const ofRound = round.notesOn(whole, context);
      if (style === undefined) printNotes('note', ofRound);
      const { document, next, passed, ...kept } =
        settings.command === 'replay' ? endOfReplay(whole, round.plan) : endOfTests(whole, round, ofRound);
      progress.finish(document, {
        next: settings.checksDeterminism ? [] : next,
        notes: [...stubs.notes, ...(style === 'text' ? passed : []), ...notes, ...ofRound],
        ...kept,
        rowsBelow: settings.watches ? rowsOf(layOut(waitingLine(), windowColumns())) : 0,
        hasStopped: isInteractive() && (latest?.isStopping === true || isCutShort(document)),
      });
    },
  };
}

/** What a command's last screen shows, and what it suggests. */
interface Ending {
  document: ReportDocument;
  next: readonly NextStep[];
  passed: string[];
  changes: string[];
  /** Is the report stored as the last one? */
  isKept: boolean;
}

/** A replay is about the failure that ends its run. The one that the course's tester meets later has a token of its own. */
function endOfReplay(whole: ReportDocument, { settings, workspace }: Plan): Ending {
  const parts = whole.parts.map((part) => ({
    ...part,
    tests: part.tests.map(({ courseFailure: _, ...run }) => run),
  }));
  const document = { ...whole, parts };
  const [cause] = settings.style === 'text' ? causesOf(document) : [];
  const next = cause ? explainStep(cause) : nextSteps(document, workspace.config, sameCodeOptions(settings.code));
  const passed = parts.flatMap(({ tests }) =>
    tests.flatMap((run) => (run.status === 'passed' ? `${joinToken(run)} has passed.` : [])),
  );
  return { document, next, passed, changes: [], isKept: false };
}

/** Also stores the report that a person reads, which is the one that `labs explain 2` means. */
function endOfTests(document: ReportDocument, { plan, allowance }: TestRound, notes: readonly string[]): Ending {
  const { settings, workspace, notBegun: stubs } = plan;
  const { config, submission } = workspace;
  const causes = causesOf(document);
  const isKept = settings.style !== undefined;
  const changes = isKept ? changeLines(noteLastRun(submission.folder, document, causes, settings.code)) : [];
  const sameCode = sameCodeOptions(settings.code);
  const isUnfinished = allowance?.signal.aborted && causes.length > 0;
  const steps =
    settings.style === 'text'
      ? nextStep(causes[0], document, config, sameCode).map((step) =>
          isUnfinished ? { ...step, purpose: UNFINISHED } : step,
        )
      : nextSteps(document, config, sameCode);
  const next = stubs.hasStopped && causes.length === 0 ? stubs.next : steps;
  return { document, next, passed: notes.length === 0 ? passedNote(document, plan) : [], changes, isKept };
}

function isCutShort({ parts }: ReportDocument): boolean {
  return parts.some(({ tests }) =>
    tests.some(({ skipReason }) => skipReason === 'bail' || skipReason === 'interrupted'),
  );
}

/** `fixed: TestBackup3B; new: …`, with as many names as fit into a row. A new failure is that of a test which has passed before. */
function changeLines({ fixed, broken }: Changes): string[] {
  const changed = Object.entries({ fixed, new: broken }).filter(([, names]) => names.length > 0);
  const lineWith = (namesMax: number) =>
    changed.map(([label, names]) => `${label}: ${namesText(names, namesMax)}`).join('; ');
  const fits = (line: string) => line.length <= (windowColumns() ?? Number.POSITIVE_INFINITY);
  return changed.length === 0 ? [] : [[lineWith(NAMES_MAX), lineWith(1)].find(fits) ?? lineWith(0)];
}

function namesText(names: readonly string[], max: number): string {
  if (max === 0) return names.length === 1 ? '1 test' : `${names.length} tests`;
  return `${names.slice(0, max).join(', ')}${names.length > max ? ` and ${names.length - max} more` : ''}`;
}

/** The line that names the code and the course of a report. A pipe gets one only if the code is not the user's. */
function reportTitle({ config, submission: { folder, language } }: Workspace): string | undefined {
  const isBundled = folder.startsWith(packagePath('reference') + sep);
  if (!isBundled && !process.stdout.isTTY) return undefined;
  const place = shownPath(folder) === '.' ? 'this folder' : shownPath(folder);
  const whose = isBundled ? 'the bundled solution' : 'the code';
  return `Testing ${whose} in ${place} (${language}), for ${config.course.name}`;
}

/**
 * The commands with which a student goes on after a run.
 *
 * @param options the options with which a command finds the same code.
 */
function nextSteps(document: ReportDocument, { course, suite }: LoadedConfig, options: readonly string[]): NextStep[] {
  const outcomes = outcomesOf(document);
  const failed = outcomes.find(({ verdict }) => verdict === 'failed');
  if (failed !== undefined) return explainStep({ run: failed.shown, failure: failed.shown.failure });
  const last = outcomes.at(-1);
  if (
    last === undefined ||
    course.makeTest !== undefined ||
    outcomes.some(({ verdict, skipped }) => verdict !== 'passed' || skipped)
  )
    return [];
  const step = (words: string, purpose: string) => ({ command: ['labs', words, ...options].join(' '), purpose });
  const ran = new Set(outcomes.map(({ id }) => id));
  if (!testsOf(course, last.part).every((test) => ran.has(test.id) || !isInSuite(test, suite))) {
    return [step(`test ${last.part}`, 'runs all tests of this part')];
  }
  const following = course.parts[course.parts.findIndex(({ id }) => id === last.part) + 1];
  const hasOriginals = testsOf(course, last.part).some(({ original }) => original);
  return [
    step(hasOriginals ? `test ${last.part} --seeds 20` : `fuzz ${last.part}`, 'searches for rarer failures'),
    ...(following === undefined ? [] : [step(`test ${following.id}`, `tests the next part (${following.title})`)]),
  ];
}

/** The command that explains a run by its token. */
function explainStep({ run, failure }: { run: TestReport; failure: FailureReport | null }): NextStep[] {
  // Code that does not build, or whose process was ended, leaves no events. Its failure has a hint.
  if (failure === null || failure.replay === '' || run.events === 0) return [];
  const command = failure.replay.replace('labs replay', 'labs explain');
  return [{ command, purpose: 'shows what led to the failure' }];
}

/** Tells whether an error of the course's tests points to no code, and has kept our tests from running. */
function lacksPlace({ run, failure }: Cause, document: ReportDocument): boolean {
  const { place, excerpts = [] } = failure.rootCause ?? {};
  const isLeftOut = ({ shown }: TestOutcome) => shown.suite === 'course' && shown.skipReason === 'bail';
  return (
    run.suite === 'handout' && place === undefined && excerpts.length === 0 && outcomesOf(document).some(isLeftOut)
  );
}

/** The commands after a report of causes, which has been stored as the last one. */
function nextStep(
  first: Cause | undefined,
  document: ReportDocument,
  config: LoadedConfig,
  options: readonly string[],
): NextStep[] {
  if (first === undefined) return nextSteps(document, config, options).slice(-1);
  const { cause, rootCause } = first.failure;
  if (first.run.events === 0 || cause === 'broken-scenario' || cause === 'hard-history') return [];
  const step = (name: string, purpose: string) => ({ command: ['labs', name, ...options].join(' '), purpose });
  return [
    ...(lacksPlace(first, document)
      ? [step(`test ${partOf(first.run.id)} --no-originals`, 'runs our tests, which may find the place')]
      : []),
    step('explain', `shows what led to this ${labelOf(first)}`),
    ...(rootCause?.table?.mayShrink ? [step('shrink', 'finds the fewest faults that cause it')] : []),
  ];
}
