import chalk from 'chalk';
import { groupBy } from '../../base/group-by.ts';
import { showNumber } from '../../base/show-number.ts';
import { shownLine, shownText } from '../../base/shown-text.ts';
import { wrapText } from '../../base/wrap-text.ts';
import type { CodeOfRun, Ran } from '../../failures/own-code/code-of-run.ts';
import { inSourceOrder } from '../../failures/own-code/in-source-order.ts';
import type { Statement } from '../../failures/own-code/own-code.ts';
import type { ParsedCode } from '../../failures/own-code/parsed-code.ts';
import { asValue, fieldsOf, overlaps, type Variable, variableAt } from '../../failures/own-code/variable.ts';
import { briefly, describeDifference } from '../../failures/own-code/variable-history.ts';
import { describeStep } from '../../failures/record/describe-step.ts';
import type { RecordedRun } from '../../failures/record/recorded-run.ts';
import type { EntryFinder } from '../../failures/trail/index-history.ts';
import { OUTCOME } from '../../harness/nodes/variables/line-log.ts';
import { showPath, showValue } from '../../harness/nodes/variables/value.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { windowColumns } from '../window-columns.ts';

/** Of a statement that runs more often in a step, only the first and the last time are shown. */
const ROUNDS_MAX = 4;
const CHANGES_MAX = 12;
const VARIABLES_MAX = 60;
/** Values are cut as for a window of this width where there is none. */
const PIPE_COLUMNS = 140;

/** A line of the terminal, wrapped under its beginning. The text may be a student's. */
export function hanging(start: string, text: string): string {
  return wrapText(
    start,
    shownText(text, 400)
      .replaceAll(/\s*[\t\n]\s*/g, ' ')
      .trim(),
    windowColumns(),
  );
}

/** `event 2,620, 21,493.4 ms: server 4 applies index 15`. The number can be copied into `--at`. */
export function headOf(run: RecordedRun, step: RecordedStep): string {
  return `event ${step.event}, ${showNumber(step.atMs)} ms: ${run.name(step.node)} ${describeStep(run, step).text}`;
}

export function placeOf(statement: Pick<Statement, 'file' | 'line'> | undefined): string {
  return statement === undefined ? '' : shownLine(`${statement.file}:${statement.line}`);
}

function wordsOf(code: CodeOfRun, { statement, outcome }: Ran): string {
  return `${code.textOf(statement)}${outcome === OUTCOME.none ? '' : outcome === OUTCOME.yes ? ' → yes' : ' → no'}`;
}

/** The statements of a step in order, each with its changes. */
export function formatStatements(code: ParsedCode, step: RecordedStep): string[] {
  const helpers = code.helpersIn(step);
  // A statement goes on after each of its calls. Without the calls, its last part stands for all.
  const recorded = code
    .ranIn(step)
    .filter(({ statement }) => !helpers.has(statement.function))
    .filter((ran, position, list) => ran.outcome !== OUTCOME.none || list[position + 1]?.statement !== ran.statement);
  const all = inSourceOrder(recorded, code);
  const differences = code.variables.differencesIn(step);
  const changesBy = (statement: Statement | undefined) =>
    differences
      .filter(({ site }) => code.statementAt(site) === statement)
      .slice(0, CHANGES_MAX)
      .map((difference) => chalk.cyan(hanging(' '.repeat(10), describeDifference(difference))));
  const rounds = groupBy(all, ({ statement }) => statement);
  const isShown = (ran: Ran) => {
    const own = rounds.get(ran.statement) ?? [];
    const alike = own.filter(({ outcome }) => outcome === ran.outcome);
    return own.length <= ROUNDS_MAX || ran === alike[0] || ran === alike.at(-1);
  };
  const lines: string[] = [];
  let last: Ran | undefined;
  for (const [position, ran] of all.entries()) {
    if (!isShown(ran)) continue;
    const { statement, turn, isAfterGap } = ran;
    if (isAfterGap || (last !== undefined && all[position - 1] !== last)) lines.push(chalk.dim('        …'));
    if (last !== undefined && turn !== last.turn) lines.push('');
    if (statement.function !== last?.statement.function || turn !== last.turn) {
      lines.push(chalk.dim(hanging('  ', `${statement.file} ${code.code.functions[statement.function]?.name}`)));
    }
    // In TypeScript a condition and its statement may share a line.
    const isSameLine = last?.statement.function === statement.function && last.statement.line === statement.line;
    if (!isSameLine || ran.outcome !== OUTCOME.none)
      lines.push(hanging(`${String(statement.line).padStart(6)}  `, wordsOf(code, ran)));
    if (all.findLast((other) => other.statement === statement) === ran) lines.push(...changesBy(statement));
    last = ran;
  }
  const others = changesBy(undefined);
  return [
    ...(lines.length === 0 ? [chalk.dim('  None of your statements ran.')] : lines),
    ...(others.length === 0 ? [] : [chalk.dim('  not set by a line of yours'), ...others]),
  ];
}

/**
 * The variables of a node after an event. Those that the event has changed have a mark.
 *
 * @param findEntry finds the log entry that the failure is about. It gets a row of its own, because a long log is shortened.
 */
export function formatVariables(
  code: CodeOfRun,
  { node, event }: Pick<RecordedStep, 'node' | 'event'>,
  findEntry?: EntryFinder,
): string[] {
  const root = code.variables.at(node, event);
  const fields = fieldsOf(root);
  const entryPath = findEntry?.(node, event);
  const entry = entryPath && variableAt(root, entryPath);
  if (entryPath && entry)
    fields.splice(fields.findIndex(([path]) => overlaps(path, entryPath)) + 1, 0, [entryPath, entry]);
  const shown = fields.map(([path, part]) => [shownLine(showPath(path), 40), part] as const);
  const columns = windowColumns() ?? PIPE_COLUMNS;
  const widest = Math.min(Math.max(0, ...shown.map(([name]) => name.length)), Math.floor(columns / 3));
  const chars = columns - widest - 20;
  const lines = shown.slice(0, VARIABLES_MAX).map(([name, variable]) => {
    const isChanged = variable.writer.event === event;
    const line = hanging(`${isChanged ? '*' : ' '} ${name.padEnd(widest)}  `, showValue(asValue(variable), chars));
    return isChanged ? chalk.cyan(line) : line;
  });
  return [...lines, ...(shown.length > VARIABLES_MAX ? [`  … and ${shown.length - VARIABLES_MAX} more`] : [])];
}

/** The last recorded variables of all nodes. */
export function formatLastState(code: CodeOfRun, run: RecordedRun, findEntry?: EntryFinder): string[] {
  const event = (run.record.code?.fullAt ?? Number.POSITIVE_INFINITY) - 1;
  return run.record.nodes.flatMap(({ name }, node) => {
    if (!code.variables.at(node, event).parts?.size) return [];
    const { isUp } = run.statusAt(node, event);
    return [
      '',
      chalk.bold(`${name}${isUp ? '' : ', when it stopped'}`),
      ...formatVariables(code, { node, event }, findEntry),
    ];
  });
}

/** A line for each running server, with its final numbers, flags and lengths. Empty if they were not recorded. */
export function summariseEnd(code: CodeOfRun, run: RecordedRun): string[] {
  if (run.record.code?.fullAt !== undefined) return [];
  const end = Number.POSITIVE_INFINITY;
  return run.record.nodes.flatMap(({ name }, node) => {
    const root = code.variables.at(node, end);
    const isShown = root.parts?.size && run.statusAt(node, end).isUp && !run.isClient(node);
    return isShown ? hanging(`  ${name}  `, plainFields(root).join(', ')) : [];
  });
}

function plainFields(root: Variable): string[] {
  return fieldsOf(root).flatMap(([path, variable]) =>
    /^(→|chan$|at )/.test(variable.text)
      ? []
      : [`${showPath(path.slice(path.length > 1 ? 1 : 0))} ${briefly(variable)}`],
  );
}
