import chalk from 'chalk';
import { groupBy, groupsOf, uniqueBy } from '../../../base/group-by.ts';
import { labsCommand } from '../../../base/labs-command.ts';
import { windowColumns } from '../../../base/window-columns.ts';
import { wrapText } from '../../../base/wrap-text.ts';
import type { Closing } from '../../../report/closing-lines.ts';
import { makeDocument, type ReportDocument, type RunContext } from '../../../report/document.ts';
import { closingText, partHeading } from '../../../report/formats/list.ts';
import { reportText } from '../../../report/formats/text.ts';
import { MAX_TEXT_CHARS, presentable } from '../../../report/presentable.ts';
import { type Terminal, testLine } from '../../../report/test-line.ts';
import { plannedName } from '../../../report/test-name.ts';
import { outcomesOfPart } from '../../../report/test-outcome.ts';
import { verdictLines } from '../../../report/verdict-lines.ts';
import type { Style } from '../../../round/plan/plan-reports.ts';
import type { RunningTest } from '../../../runner/execution/run-progress.ts';
import type { Schedule } from '../../../runner/execution/schedule/schedule.ts';
import { tokenOf } from '../../../runner/execution/token.ts';
import { withAnswers } from '../../../runner/verdict/judge-results.ts';
import {
  type FinishedRun,
  isFailure,
  isPending,
  type PlannedRun,
  skippedResult,
} from '../../../runner/verdict/run-result.ts';
import { isSearch, type LabTest, partOf } from '../../../testkit/lab-test/lab-test.ts';
import { terminalSpinner } from '../../spinner.ts';
import { runningText } from './running-text.ts';

/** The height of a window that does not tell it. */
const ROWS = 24;
const NAMING_MS = 250;

const EXPLAINING = 'explaining the failure; Ctrl-C skips the rest';

export type ShowSoFar = (text: string, isExplaining: boolean) => void;

export interface Progress {
  onSchedule(this: void, schedule: Schedule): void;
  /** Shows a text above the spinner until the report replaces it. Absent unless the default report has a spinner. */
  showSoFar?: ShowSoFar | undefined;
  /** Prints a note at once, and only the first time. */
  note(text: string): void;
  finish(document: ReportDocument, surroundings?: Omit<Closing, 'terminal'>): void;
  /** Removes the spinner, which would keep the process alive after an error. */
  stop(): void;
}

export interface ProgressOptions {
  plannedRuns: readonly PlannedRun[];
  context: RunContext;
  /** Undefined: only the spinner appears, on standard error. */
  style: Style | undefined;
  /** Unix time at which the work began, with the build; absent: now. */
  startedAtMs?: number;
  /** A line above the first result. */
  title?: string | undefined;
  /** True if logs are printed. They get no spinner, which would also run into a pipe's reader, such as `grep`. */
  hasLog?: boolean | undefined;
  /** Tells which run has been going on for the longest time. */
  oldestRun?: () => RunningTest | undefined;
}

/**
 * Shows a command's results. The list has them in the order of the plan: a line is held back until all lines before it have been printed. On a
 * terminal, a spinner shows the progress.
 */
export async function createProgress({
  plannedRuns,
  context,
  style,
  title,
  hasLog,
  oldestRun,
  startedAtMs = Date.now(),
}: ProgressOptions): Promise<Progress> {
  /** The number of tests whose lines the list has printed. */
  let printed = 0;
  let hasFailure = false;
  let part = '';
  const noted = new Set<string>();
  let runsText = '';
  const firstRuns = new Set(
    uniqueBy(
      plannedRuns.filter(({ test }) => !isSearch(test)),
      ({ test }) => test,
    ),
  );
  const terminal = terminalFor(plannedRuns);
  const spinner = hasLog ? undefined : (await terminalSpinner())?.start(`0 of ${plannedRuns.length} runs`);
  const nameRun = () => {
    if (spinner === undefined) return;
    // The text above the spinner leaves it one row.
    const room = (windowColumns(process.stderr) ?? Number.POSITIVE_INFINITY) - `- ${spinner.text} `.length - 1;
    spinner.suffixText = runningText(oldestRun?.(), room);
  };
  const naming = spinner && setInterval(nameRun, NAMING_MS).unref();
  let isStopped = false;
  const stop = () => {
    isStopped = true;
    clearInterval(naming);
    spinner?.stop();
  };
  const tellVerdicts = earlyVerdicts(context, (line) => console.error(`note: ${line}`));

  function printReady({ results, unsettled, due }: Schedule): void {
    for (const runs of groupsOf(results, ([{ test }]) => test).slice(printed)) {
      const [[{ test }]] = runs;
      // A test's line ends its log, so it cannot wait for other tests.
      const end = runs.findIndex(([planned, { run }]) => (hasLog ? isPending(run) : unsettled.has(planned)));
      const settled = (end < 0 ? runs : runs.slice(0, end)).map(([, result]) => result);
      // A failure is told at once, unless another seed may still change the course's verdict.
      const hasFailed = !isSearch(test) && settled.some(({ run }) => isFailure(run) && run.courseStatus !== 'passed');
      // The handout's tests get their further seeds only after all their first ones.
      const isOpen = end >= 0 || (test.followsYear && due.some((each) => each.test.original !== undefined));
      if (isOpen && !hasFailed) return;
      if (!settled.every(({ run }) => run.skipReason === 'bail')) tell(test, results, settled);
      printed++;
    }
  }

  /** Shows the first failure at once, whatever its place in the plan. */
  function tellFailure({ plannedRun, run: { failure, realClock } }: FinishedRun): void {
    // A list in a pipe tells each failure in its turn, and the default report in a terminal shows more.
    const isWanted = style === (spinner === undefined ? 'text' : 'list');
    if (hasFailure || failure === null || !isWanted || plannedRuns.length === 1) return;
    hasFailure = true;
    spinner?.clear();
    const { test, variation } = plannedRun;
    const name = `${plannedName(test)}${variation && test.original ? ' with pauses' : ''}`;
    const sentence = `first failure: ${style === 'list' && realClock === undefined ? tokenOf(plannedRun) : name}: ${failure.message}`;
    console.error(chalk.red(wrapText('', sentence, windowColumns(process.stderr), 2)));
  }

  /** The other tests of the part are in the document, because a line says which suite its test is from. */
  function tell({ id }: LabTest, all: Schedule['results'], settled: readonly FinishedRun[]): void {
    const others = uniqueBy([...all.keys()], ({ test }) => test).filter(
      ({ test }) => test.id !== id && partOf(test.id) === partOf(id),
    );
    for (const report of makeDocument([...settled, ...others.map((each) => skippedResult(each, 'pending'))], context)
      .parts) {
      if (part === '' && title !== undefined) write(`${chalk.dim(wrapText('', title, terminal?.columns))}\n`);
      if (report.id !== part) write(`${part === '' ? '' : '\n'}${partHeading(report, chalk)}`);
      part = report.id;
      for (const test of outcomesOfPart(report)) if (test.id === id) write(testLine(test, chalk, terminal));
    }
  }

  function write(line: string): void {
    if (style === undefined) return;
    spinner?.clear();
    console.log(line);
  }

  return {
    onSchedule(schedule) {
      const made = [...schedule.results.values()].filter(({ work }) => work !== undefined);
      // A further run may turn out to be beyond the budget.
      const [, failed] =
        [...schedule.results].find(
          ([planned, { run, work }]) =>
            work !== undefined && isFailure(run) && (firstRuns.has(planned) || !schedule.unsettled.has(planned)),
        ) ?? [];
      if (failed !== undefined) tellFailure(failed);
      if (style === 'list') printReady(schedule);
      if (style === 'text' && spinner === undefined) tellVerdicts(schedule);
      runsText = `${made.length} of ${made.length + schedule.due.length} runs`;
      if (spinner !== undefined && spinner.text !== EXPLAINING) spinner.text = runsText;
    },
    showSoFar:
      style === 'text' && spinner !== undefined
        ? (text, isExplaining) => {
            if (isStopped) return;
            spinner.text = isExplaining ? EXPLAINING : runsText;
            const lines = text.split('\n').slice(-rowsSoFar());
            spinner.prefixText = text === '' ? '' : `${lines.join('\n')}\n\n`;
            // A longer text leaves less room for the name.
            nameRun();
            spinner.render();
          }
        : undefined,
    note(text) {
      if (noted.has(text)) return;
      noted.add(text);
      spinner?.clear();
      console.error(`note: ${text}`);
    },
    stop,
    finish(document, surroundings = {}) {
      const { notes = [], next = [], hasStopped = false } = surroundings;
      stop();
      const seconds = ((Date.now() - startedAtMs) / 1000).toFixed(1);
      // The time belongs to the tally, which an early stop leaves out.
      const time = hasStopped ? '' : `   ${chalk.dim(`${seconds} s`)}`;
      const shown = presentable(document, MAX_TEXT_CHARS);
      if (style === 'text') {
        if (title !== undefined) write(`${chalk.dim(wrapText('', title, terminal?.columns))}\n`);
        return write(`${reportText(shown, chalk, { ...surroundings, terminal })}${time}`);
      }
      const closing = closingText(shown, chalk, { terminal, next, hasStopped });
      for (const note of notes) write(`\n${chalk.yellow(wrapText('', note, terminal?.columns))}`);
      write(`\n${closing.trimEnd()}${time}`);
    },
  };
}

/** The rows above the spinner. Lines that have scrolled out of the window could not be erased. */
export function rowsSoFar(): number {
  return Math.max(1, (process.stderr.rows || ROWS) - 3);
}

function terminalFor(plannedRuns: readonly PlannedRun[]): Terminal | undefined {
  const columns = windowColumns();
  if (columns === undefined) return undefined;
  const widest = (text: (plannedRun: PlannedRun) => string) =>
    plannedRuns.reduce((most, plannedRun) => Math.max(most, text(plannedRun).length), 0);
  return {
    columns,
    rows: process.stdout.rows || undefined,
    labs: labsCommand(process.cwd()),
    tokenWidth: widest(({ test, seed }) => {
      const name = plannedName(test);
      return name === test.id ? tokenOf({ test, seed }) : name;
    }),
    titleWidth: widest(({ test }) => test.title),
  };
}

/** For a pipe, which gets the report only at the end: tells each part's verdict once all the course's tests have had one run. */
function earlyVerdicts(context: RunContext, tell: (line: string) => void): (schedule: Schedule) => void {
  const told = new Set<string>();
  return ({ results, unsettled, due }) => {
    if (due.length === 0) return;
    const originals = [...results].filter(([{ test }]) => test.original && !told.has(partOf(test.id)));
    const firstRuns = uniqueBy(originals, ([{ test }]) => test);
    for (const [id, runs] of groupBy(firstRuns, ([{ test }]) => partOf(test.id))) {
      if (runs.some(([plannedRun]) => unsettled.has(plannedRun))) continue;
      told.add(id);
      const firsts = new Set(runs.map(([plannedRun]) => plannedRun));
      const ended = withAnswers([...results.values()]).filter(({ plannedRun }) => firsts.has(plannedRun));
      if (ended.every(({ run }) => run.events === 0)) continue;
      for (const part of makeDocument(ended, context).parts) {
        const [verdict] = verdictLines([part], []);
        if (verdict !== undefined) tell(`so far in ${part.id}, ${verdict.text}`);
      }
    }
  };
}
