import chalk from 'chalk';
import { shownLine } from '../../base/shown-text.ts';
import type { CodeOfRun } from '../../failures/own-code/code-of-run.ts';
import { nameOf } from '../../failures/record/describe-step.ts';
import { hasService } from '../../failures/record/requests.ts';
import { stackLines, waitingFunctions } from '../../failures/waits/waiting-functions.ts';
import { formatVariables, hanging, headOf } from '../../report/explanation/format-code.ts';
import { formatStatements, runsService } from '../../report/explanation/format-statements.ts';
import { screenAbove } from '../../report/explanation/screen-above.ts';
import { isBelowService, showMessage } from '../../report/questions/rpc-rows.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { ExplainedRun } from './explained-run.ts';

/** A record, with the files that its stacks name. */
export interface OpenRun {
  run: RecordedRun;
  code: CodeOfRun;
  sources: ExplainedRun['sources'];
}

/** The rows of a screen that messages and entries may take. */
const MESSAGE_ROWS_MAX = 7;
const MESSAGE_CHARS_MAX = 10_000;

/** The answer to `--at`. On one screen, a service's event has nothing of Raft. */
export function formatEvent(step: RecordedStep, open: OpenRun, isWhole: boolean): string[] {
  const { run, code } = open;
  const hidesRaft = !isWhole && run.hasRoles && hasService(run) && runsService(code, step);
  const all = [...formatCause(step, run, { isWhole, hidesRaft }), ...formatEffects(step, run, { isWhole, hidesRaft })];
  const rowsIn = (lines: readonly string[]) => lines.join('\n').split('\n').length;
  const messages = all.filter((_, at) => isWhole || rowsIn(all.slice(0, at + 1)) <= MESSAGE_ROWS_MAX);
  const head = [chalk.bold(hanging('', headOf(run, step))), ...messages, ''];
  if (isWhole)
    return [
      ...head,
      ...formatStatements(code, step, { rows: Number.POSITIVE_INFINITY, hidesRaft }),
      '',
      chalk.bold(`${run.name(step.node)} afterwards`) + chalk.dim(' (* changed)'),
      ...formatVariables(code, step),
      ...formatAwaits(step.node, open, step.event),
    ];
  const foot = chalk.dim(
    `--all shows every statement${hidesRaft ? ', also of Raft,' : ''} and all messages and variables.`,
  );
  const rows = screenAbove([foot], false).rows - rowsIn(head);
  return [...head, ...formatStatements(code, step, { rows, hidesRaft }), foot];
}

/** The answer for an event of a course's test that has messages and stacks, but no statements. */
export function formatUntracedEvent(
  step: RecordedStep,
  { run, sources: { files, map } }: Omit<OpenRun, 'code'>,
): string[] {
  const frames = files.linesIn(step.stack, map).map(({ file, line }, depth) => {
    const text = files.at(files.pathOf(file))?.text.split('\n')[line - 1]?.trim();
    const quoted = text === undefined ? `${file}:${line}` : `${file}:${line}: ${text}`;
    return row(depth === 0 ? 'applies at' : 'from', shownLine(quoted));
  });
  return [
    chalk.bold(hanging('', headOf(run, step))),
    ...formatCause(step, run),
    ...formatEffects(step, run),
    ...frames,
    '',
    hanging('', 'The statements of this event could not be recorded. --print FILE:LINE shows values.'),
  ];
}

/** The message or the timer behind a step. */
export function formatCause(
  step: RecordedStep,
  run: RecordedRun,
  { isWhole = false, hidesRaft = false } = {},
): string[] {
  const [message, cause] = [run.messageOf(step), run.step(run.causeOf(step))];
  const caused = cause === undefined ? [] : [row('caused by', headOf(run, cause))];
  if (message === undefined) return caused;
  if (hidesRaft && isBelowService(run)(message)) return [];
  const { args, value, replied = 0, returned } = message;
  const isMissed = step.told === 'reply' && returned !== step.event;
  const later = replied > step.event ? `, in #${replied}` : '';
  return [
    row('request', `${nameOf(message)} ${showMessage(run, args, isWhole)}`),
    row('reply', value === undefined || isMissed ? 'none' : showMessage(run, value, isWhole) + later),
    ...caused,
  ];
}

export function formatAwaits(node: number, { run, code, sources: { files, map } }: OpenRun, event?: number): string[] {
  const lines = stackLines(run, waitingFunctions(run, node, event), (stack) => files.linesIn(stack, map));
  const rows = lines.map(({ role, note, ...each }) =>
    hanging(`  ${role.padEnd(7)}`, `${each.file}:${each.line}: ${code.textOf(each)}${note ? ` → ${note}` : ''}`),
  );
  return rows.length === 0 ? [] : ['', chalk.bold(`The async functions of ${run.name(node)}`), ...rows];
}

/** The entries that a step applies, and the messages that it sends. */
function formatEffects(step: RecordedStep, run: RecordedRun, { isWhole = false, hidesRaft = false } = {}): string[] {
  const show = (text: number | undefined) => showMessage(run, text, isWhole);
  const messagesAt = (places: readonly number[] = []) =>
    places
      .flatMap((place) => (place === step.message ? [] : (run.record.messages[place] ?? [])))
      .filter((message) => !(hidesRaft && isBelowService(run)(message)));
  return [
    ...(step.applies ?? []).map(({ index, command }) => row('applies', `index ${index}: ${show(command)}`)),
    ...messagesAt(step.replies).map((each) =>
      row('replies', `${show(each.value)} to the ${nameOf(each)} of ${run.name(each.from)} from #${each.sent}`),
    ),
    ...messagesAt(step.sends).map((each) => row('sends', `${nameOf(each)} ${show(each.args)} to ${run.name(each.to)}`)),
  ];
}

function row(label: string, text: string): string {
  return hanging(`  ${label.padEnd(11)}`, text, MESSAGE_CHARS_MAX);
}
