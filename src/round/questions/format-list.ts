import chalk from 'chalk';
import { showNumber } from '../../base/show-number.ts';
import { shownLine } from '../../base/shown-text.ts';
import { groupLabel, serverGroupsOf } from '../../failures/store/shard-groups.ts';
import { hanging } from '../../report/explanation/format-code.ts';
import { headsOf } from '../../report/explanation/time-columns.ts';
import type { LogView } from '../../report/log/log-view.ts';
import { type Fold, foldRows, unfolded } from '../../report/questions/fold-rows.ts';
import { nodesCalled, type Row, rowsInView } from '../../report/questions/row.ts';
import type { RpcRow } from '../../report/questions/rpc-rows.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import { logViewOf } from '../plan/log-view-of.ts';
import type { LogOptions } from '../plan/options.ts';
import type { ExplainOptions } from './explain-options.ts';

const ROWS_MAX = 40;
const ROW_CHARS_MAX = 10_000;

export interface List {
  /** What was searched for. */
  title: string;
  noun: string;
  rows: readonly RpcRow[];
  /** Tells what there is instead, if the run has no such row at all. */
  otherwise?: () => string;
}

/** A list with the filters of the command line, for people or as JSON. */
export function formatList(list: List, run: RecordedRun, options: ExplainOptions): string[] {
  const view = logViewOf(options);
  const rows = rowsInView(list.rows, view, run);
  if (options.json) return [asJson(rows, run)];
  const isWhole = options.all === true;
  const direct = rows.filter(({ isDetour }) => isWhole || !isDetour);
  const kept = direct.length > 0 ? direct : rows;
  const folds = view.folds === false ? kept.map(unfolded) : foldRows(kept, run);
  // A run ends with its failure, so its last rows matter most.
  const isFromStart = view.fromMs !== undefined;
  const shown = isWhole ? folds : isFromStart ? folds.slice(0, ROWS_MAX) : folds.slice(-ROWS_MAX);
  const heads = headsOf(
    shown.map((fold) => ({ ...fold.first.step, who: wholeGroupOf(fold, run) ?? run.name(fold.first.step.node) })),
  );
  const omitted = [
    ...(shown.length < folds.length
      ? [counted(folds.length - shown.length, isFromStart ? 'later row' : 'earlier row')]
      : []),
    ...(kept.length < rows.length ? [`${counted(rows.length - kept.length, 'call')} to a wrong leader`] : []),
  ];
  return [
    chalk.bold(hanging('', `${list.title}: ${counted(rows.length, list.noun)}${describeView(view)}`)),
    ...shown.map((fold, at) => hanging(heads[at]!, fold.first.text(isWhole) + describeFold(fold, run), ROW_CHARS_MAX)),
    ...(rows.length === 0 ? [hanging('', describeOthers(list, run))] : []),
    ...(omitted.length > 0
      ? [chalk.dim(hanging('', `Left out: ${omitted.join(' and ')}. Use --server, --from and --to, or --all.`))]
      : []),
    ...partialNote(run.record),
  ];
}

/** The lines below an answer from only a part of the run. */
export function partialNote({ code, steps, runEndMs, endMs }: RunRecord): string[] {
  const full = `statements and variables are recorded only before event ${code?.fullAt}, but the run goes on to event ${steps.at(-1)?.event}`;
  const window = `only the first ${showNumber(endMs, 0)} of the run’s ${showNumber(runEndMs ?? 0, 0)} ms were recorded; a later --to records more`;
  return [
    ...(code?.fullAt === undefined ? [] : [hanging('warning: ', full)]),
    ...(runEndMs === undefined ? [] : [hanging('note: ', window)]),
  ].map((line) => chalk.yellow(line));
}

/** The filters of a log, with each group replaced by its servers. */
export function logViewIn(run: RecordedRun, options: LogOptions): LogView {
  const view = logViewOf(options);
  const namesOf = (word: string) => {
    const nodes = nodesCalled(word, run);
    return nodes.length > 1 ? nodes.map((node) => run.name(node)) : word;
  };
  return { ...view, servers: view.servers?.flatMap(namesOf) };
}

function asJson(rows: readonly Row[], run: RecordedRun): string {
  const { endMs, runEndMs, code } = run.record;
  return JSON.stringify({
    recordedMs: endMs,
    isPartial: (runEndMs ?? code?.fullAt) !== undefined,
    rows: rows.map(({ step: { event, atMs, node }, text, data }) => ({
      event,
      atMs,
      node: run.name(node),
      ...data(),
      text: shownLine(text(false), ROW_CHARS_MAX),
    })),
  });
}

function counted(count: number, noun: string): string {
  return `${count === 0 ? 'no' : showNumber(count)} ${noun}${count === 1 ? '' : 's'}`;
}

function describeView({ servers, fromMs, toMs }: LogView): string {
  const time = (word: string, ms: number | undefined) => (ms === undefined ? '' : ` ${word} ${showNumber(ms)} ms`);
  return `${servers ? ` with --server ${servers.join()}` : ''}${time('from', fromMs)}${time('up to', toMs)}`;
}

function describeOthers({ rows, noun, otherwise }: List, run: RecordedRun): string {
  const last = rows.at(-1)?.step;
  if (last === undefined) return otherwise?.() ?? 'All servers and clients were searched.';
  const place = `#${last.event}, at ${showNumber(last.atMs)} ms on ${run.name(last.node)}`;
  return `Without these filters, the list has ${counted(rows.length, noun)}. It ends with ${place}.`;
}

function wholeGroupOf({ first, nodes }: Fold, run: RecordedRun): string | undefined {
  const group = nodes.length > 1 ? serverGroupsOf(run).find((servers) => servers.includes(first.step.node)) : undefined;
  return group?.length === nodes.length ? groupLabel(run, first.step.node) : undefined;
}

function describeFold(fold: Fold, run: RecordedRun): string {
  const { first, last, times, nodes } = fold;
  const until = `until #${last.step.event} at ${showNumber(last.step.atMs)} ms`;
  const others = wholeGroupOf(fold, run) ? [] : nodes.slice(1).map((node) => run.name(node));
  return [
    times > 1 ? ` (${showNumber(times)} times${first.ids === last.ids ? '' : ' with other ids'}, ${until})` : '',
    others.length > 0 ? ` (also ${others.join(', ')})` : '',
  ].join('');
}
