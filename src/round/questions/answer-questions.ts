import chalk from 'chalk';
import { LabsError } from '../../base/errors.ts';
import { uniqueBy } from '../../base/group-by.ts';
import { showNumber } from '../../base/show-number.ts';
import { shownLine } from '../../base/shown-text.ts';
import { suggest } from '../../base/suggest.ts';
import { type CodeOfRun, isCondition } from '../../failures/own-code/code-of-run.ts';
import { fieldsOf, variableAt } from '../../failures/own-code/variable.ts';
import { fileCalled } from '../../failures/prints/file-called.ts';
import { nameOf } from '../../failures/record/describe-step.ts';
import { isOfRaft } from '../../failures/source/is-of-raft.ts';
import { OUTCOME } from '../../harness/nodes/variables/line-log.ts';
import { showPath } from '../../harness/nodes/variables/value.ts';
import { formatLastState, hanging, headOf, placeOf } from '../../report/explanation/format-code.ts';
import { isInPeriod } from '../../report/log/log-view.ts';
import { type ChangeRow, changeRows } from '../../report/questions/change-rows.ts';
import { nodesCalled, stepRow } from '../../report/questions/row.ts';
import { isBelowService, rpcRows } from '../../report/questions/rpc-rows.ts';
import { ValueWords } from '../../report/questions/writes.ts';
import { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep, RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import { logViewOf } from '../plan/log-view-of.ts';
import { badOption, parseMoment } from './check-questions.ts';
import type { ExplainOptions } from './explain-options.ts';
import type { ExplainedRun } from './explained-run.ts';
import { formatAwaits, formatCause, formatEvent, formatUntracedEvent, type OpenRun } from './format-event.ts';
import { formatList, type List, partialNote } from './format-list.ts';

/**
 * The answer to `--at`, `--var`, `--line` or `--rpc`, from the record alone. Undefined if that has no such variable.
 *
 * @throws LabsError when the run has no such event, server or line.
 */
export async function answerQuestion(explained: ExplainedRun): Promise<string[] | undefined> {
  const { options } = explained.setting;
  const { var: name, line, rpc } = options;
  const { record } = (await explained.recorded()).observations;
  if (record === undefined) throw noCodeToShow(explained, record);
  const run = new RecordedRun(record);
  const nodes = chosenNodes(options, run);
  if (rpc !== undefined) return formatList(rpcList(rpc === true ? '' : rpc, run), run, options);
  const steps = stepsAt(options, run);
  const step = steps.at(-1);
  if (steps.length > 1 && name === undefined) {
    const list = { title: `At ${options.at}`, noun: 'event', rows: steps.map((each) => stepRow(run, each)) };
    return [...formatList(list, run, { ...options, fold: false }), chalk.dim('Give --at one of these numbers.')];
  }
  const [code, { sources }] = [await explained.code(), explained];
  // The statements of a killed instance are never recorded, but the stack with which it applies is.
  if (step && record.original && name === undefined && (code === undefined || step.appliesAfterKill))
    return formatUntracedEvent(step, { run, sources });
  if (code === undefined) throw noCodeToShow(explained, record);
  if (line !== undefined) return formatList(lineList(line, code, run), run, options);
  const open = { run, code, sources };
  if (name === undefined) return step ? formatEvent(step, open, options.all === true) : formatEnd(nodes, open);
  const { rows, shared } = changeRows(name, run, code);
  if (rows.length === 0 && code.variables.find(name).length === 0 && !hasTable(name, open)) return undefined;
  const title = shared.length === 0 ? name : `${name}, in ${showPath(shared)}`;
  if (step === undefined) return formatList({ title, noun: 'change', rows }, run, options);
  const isOwn = parseMoment(options.at).event !== undefined && options.server === undefined;
  const asked = isOwn ? [step.node] : nodes;
  const lines = asked.flatMap((node) => formatWriters(rows, { node, event: step.event }, open));
  const who = asked.length === 1 ? `${run.name(asked[0]!)} has no` : 'None of these servers has';
  return lines.length > 0 ? lines : [hanging('', `${who} ${name} after event ${step.event}.`)];
}

/** The steps that `--at` means: one by its number, those at a time, or else the last one before that time. */
export function stepsAt(options: ExplainOptions, run: RecordedRun): RecordedStep[] {
  const { event, atMs } = parseMoment(options.at);
  if (atMs === undefined) return event === undefined ? [] : [stepOf(event, run)];
  const nodes = chosenNodes(options, run);
  const own = run.record.steps.filter(({ node }) => nodes.includes(node));
  const then = own.filter((step) => isInPeriod(step.atMs, { fromMs: atMs, toMs: atMs }));
  const steps = then.length > 0 ? then : own.filter((step) => step.atMs < atMs).slice(-1);
  if (steps.length === 0)
    throw badOption(`these servers have no event up to ${showNumber(atMs)} ms`, 'give --at a later time');
  return steps.map((step) => stepOf(step.event, run));
}

export function unknownVariable(name: string, code: CodeOfRun, run: RecordedRun): LabsError {
  const fields = run.record.nodes.flatMap((_, node) => fieldsOf(code.variables.at(node, Number.POSITIVE_INFINITY)));
  const known = new Set(fields.flatMap(([path]) => path.map((segment) => shownLine(segment.slice(1)))));
  const { runEndMs, endMs } = run.record;
  return badOption(
    `no server of this run has a variable '${shownLine(name)}'${runEndMs ? ` in its first ${showNumber(endMs, 0)} ms` : ''}`,
    suggest(name.replace(/^.*\.|\[.*/g, ''), [...known]),
  );
}

/** An element that never exists is an answer, and no mistake in the question. */
function hasTable(name: string, { run, code }: OpenRun): boolean {
  return name.includes('[') && changeRows(name.replace(/\[.*/s, ''), run, code).rows.length > 0;
}

function chosenNodes(options: ExplainOptions, run: RecordedRun): number[] {
  const { nodes } = run.record;
  const named = logViewOf(options).servers?.flatMap((word) => {
    const found = nodesCalled(word, run);
    if (found.length > 0) return found;
    const names = nodes.map(({ name }) => name);
    throw badOption(`the record has no server or group '${shownLine(word)}'`, suggest(word, names));
  });
  return [...new Set(named ?? nodes.keys())];
}

function stepOf(event: number, run: RecordedRun): RecordedStep {
  const { steps, code } = run.record;
  const step = run.step(event);
  if (step === undefined) {
    const nearest = steps[Math.max(0, run.positionAt(event))]?.event;
    throw badOption(
      `this run has no server event ${event}`,
      `the nearest event is ${nearest}, and the last one ${steps.at(-1)?.event}`,
    );
  }
  if (event >= (code?.fullAt ?? Number.POSITIVE_INFINITY)) {
    throw badOption(
      `statements and variables are recorded only before event ${code?.fullAt}`,
      '`labs shrink` makes a shorter run',
    );
  }
  return step;
}

function formatEnd(nodes: readonly number[], open: OpenRun): string[] {
  const { run, code } = open;
  const { endMs, runEndMs, code: { fullAt } = {} } = run.record;
  const ended = `The ${runEndMs ? 'record' : 'run'} ended at ${showNumber(endMs)} ms.`;
  return [
    fullAt === undefined ? ended : `The variables before event ${fullAt}:`,
    ...nodes.flatMap((node) => formatLastState(code, run, node)),
    ...nodes.flatMap((node) => formatAwaits(node, open)),
    ...partialNote(run.record),
  ];
}

/** The values that the variables of some rows have after an event, each with its last write. */
function formatWriters(
  rows: readonly ChangeRow[],
  { node, event }: Pick<RecordedStep, 'node' | 'event'>,
  { run, code }: OpenRun,
): string[] {
  const root = code.variables.at(node, event);
  const words = new ValueWords(code);
  return uniqueBy(rows, ({ subject }) => subject).flatMap(({ variable: path }) => {
    const variable = variableAt(root, path);
    const step = run.step(variable?.writer.event);
    if (variable === undefined || step === undefined) return [];
    const statement = code.statementAt(variable.writer.site);
    return [
      chalk.bold(
        hanging('', `${run.name(node)}: ${showPath(path)} after event ${event} is ${words.show(path, variable, 200)}`),
      ),
      hanging('  written in ', headOf(run, step)),
      ...(statement ? [hanging('  by         ', `${placeOf(statement)}: ${code.textOf(statement)}`)] : []),
      ...formatCause(step, run, { hidesRaft: !isOfRaft(statement) }),
    ];
  });
}

function rpcList(words: string, run: RecordedRun): List {
  const otherwise = () => {
    const kinds = uniqueBy(run.record.messages, nameOf);
    const ofRaft = kinds.filter(isBelowService(run));
    const searched = kinds.filter((each) => !ofRaft.includes(each)).map(nameOf);
    const unless =
      ofRaft.length > 0 ? ` Raft’s calls are searched only if you name one: ${ofRaft.map(nameOf).join(', ')}.` : '';
    if (kinds.length === 0) return 'The record has no RPCs.';
    return `Searched the names, arguments and replies of: ${[...searched, 'the clients’ operations'].join(', ')}.${unless}`;
  };
  return {
    title: `RPCs and operations${words && ` with '${words}'`}`,
    noun: 'call',
    rows: rpcRows(run, words),
    otherwise,
  };
}

function lineList(place: string, code: CodeOfRun, run: RecordedRun): List {
  // A heading has a column, too.
  const [, name = '', number] = /^(.+?):(\d+)(?::\d+)?$/.exec(place.replaceAll('\\', '/')) ?? [];
  const [file, line] = [fileCalled(name, Object.keys(code.code.sources)), Number(number)];
  const lines = code.code.statements.filter((each) => each.file === file).map((each) => each.line);
  if (!lines.includes(line)) {
    const [nearest] = lines.sort((a, b) => Math.abs(a - line) - Math.abs(b - line));
    throw badOption(
      `no statement with code of its own begins at ${shownLine(file)}:${line}`,
      `the nearest one is on line ${nearest}`,
    );
  }
  const rows = code.stepsAt(file, line).map((step) => {
    const own = code.ranIn(step).filter(({ statement }) => statement.file === file && statement.line === line);
    const outcomes = own.filter(isCondition).map(({ outcome }) => outcome === OUTCOME.yes);
    return stepRow(run, step, outcomes);
  });
  return { title: `${file}:${line}, \`${code.textOf({ file, line })}\``, noun: 'event', rows };
}

function noCodeToShow({ subject: { failure } }: ExplainedRun, record: RunRecord | undefined): LabsError {
  const needs = record?.original
    ? 'a test of the course has them only for servers and clerks that labs recognizes, and only if recording them leaves the run unchanged; leave out the option'
    : 'they need a version of Go that labs is tested with, and syntax that it knows; see `labs doctor`';
  return new LabsError(
    'nothing-to-show',
    `no executed statements or variable values were recorded in this test run${failure ? `: ${failure.message}` : ''}`,
    { hint: record ? needs : 'the run could not be recorded; leave out the option to see what is known' },
  );
}
