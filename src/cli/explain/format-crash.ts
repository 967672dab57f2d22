import chalk from 'chalk';
import { groupBy } from '../../base/group-by.ts';
import { showNumber } from '../../base/show-number.ts';
import { exitsOf } from '../../failures/diagnose/job/job-steps.ts';
import { stepsOf } from '../../failures/diagnose/mistakes/detector.ts';
import type { Reading } from '../../failures/diagnose/stall/values-read.ts';
import { timeOf } from '../../failures/diagnose/stall/wait.ts';
import { marksOf } from '../../failures/diagnose/trail/trail.ts';
import type { CodeOfRun, Ran } from '../../failures/own-code/code-of-run.ts';
import { EFFECTS } from '../../failures/own-code/effects.ts';
import { excerptOf } from '../../failures/own-code/excerpt.ts';
import { executionsOf } from '../../failures/own-code/focus.ts';
import { callersOf } from '../../failures/own-code/obstacles.ts';
import type { Statement } from '../../failures/own-code/own-code.ts';
import { nameOf, shorten } from '../../failures/record/describe-step.ts';
import { isFirstBoot, type RecordedRun } from '../../failures/record/recorded-run.ts';
import { keyOf } from '../../failures/record/writes.ts';
import type { RecordedStep } from '../../labs/lab-test/observed-run/run-record.ts';
import type { RunFailure } from '../../labs/lab-test/test-run.ts';
import { worded } from '../../labs/lab-test/worded.ts';
import { placesIn } from '../../submission/places-in.ts';
import { hanging, placeOf, valuesUsed } from './format-code.ts';
import { formatExecutions } from './format-excerpt.ts';

/** The innermost frame is often a small function that indexes a list, and its callers have the wrong index. */
const FRAMES_MAX = 3;
const ORIGINS_MAX = 6;
const HOLDER_LINES_MAX = 7;
const AROUND_HOLD = { before: 5, after: 2 };
const REPLIER_LINES_MAX = 7;
const READINGS_MAX = 4;
const MESSAGE_CHARS = 150;
const DEFER = /^defer /;

/** The lines of a panic or an exception, the message that led to it, and the last writers of the variables that the lines use. */
export function formatCrash(failure: RunFailure, run: RecordedRun, code: CodeOfRun): string[] {
  const { kind, cause, event, holds } = failure;
  const remarks = (failure.remarks ?? []).filter(({ isLikelyCause }) => !isLikelyCause);
  const { stack } = worded({ ...failure, remarks });
  const frames = placesIn(stack.replaceAll(/^.*\bstarted by .*$/gm, ''))
    .flatMap(({ file, line }) => statementOfFrame(file, line, code) ?? [])
    .slice(0, FRAMES_MAX);
  const [first] = frames;
  if (first === undefined) return [];
  const step = kind === 'crash' ? run.step(event) : holds ? undefined : exitAt(first, run, code);
  if (step === undefined) {
    if (kind === 'liveness' && frames.length > 1) return formatBlocked(frames, code);
    return holds ? formatHeld(first, code) : [];
  }
  // The stacks of a deadlock are those of earlier steps.
  if (cause === 'deadlock') return formatDeadlock(frames, step, run, code);
  if (!code.ranIn(step).some(({ statement }) => statement.function === first.function)) return [];
  const end = { step, position: Number.POSITIVE_INFINITY };
  const criteria = frames.flatMap((frame) => code.lastBefore(end, [frame]) ?? []);
  // A second Unlock or close fails because of the first.
  const twins = code
    .statementsBeside(first)
    .filter((each) => each !== first && callIn(each, code) === callIn(first, code))
    .flatMap((each) => code.lastBefore(end, [each]) ?? [])
    .filter((each) => each.step === step);
  const origins = excerptOf(code, { criteria: [...criteria, ...twins] }, ORIGINS_MAX + frames.length)
    .filter((each) => !frames.includes(each.statement) && (each.step === step || !isFirstBoot(each.step)))
    .slice(0, ORIGINS_MAX);
  const use = {
    statements: [...frames, ...origins.map(({ statement }) => statement)],
    marks: marksOf(run, keyOf(run, step)),
  };
  const readings = valuesUsed(code, code.variables.at(step.node, event), use);
  return [
    chalk.bold(hanging('', `${run.name(step.node)} at the crash:`)),
    ...frames.map((frame) => quoted(frame, code)),
    ...formatExecutions(code, origins, step, '    '),
    ...messageIn(step, run).map((text) => hanging('  ', text)),
    ...formatReplier(step, run, code),
    ...readings.slice(0, READINGS_MAX).map((each) => chalk.cyan(hanging('    ', withWriter(each, run, code)))),
    '',
  ];
}

/** Go puts the frame of a deferred call at the end of its function. */
function statementOfFrame(file: string, line: number, code: CodeOfRun): Statement | undefined {
  const { statements, functions } = code.code;
  const own = statements.filter((each) => `/${file}`.endsWith(`/${each.file}`));
  const isDeferred = (each: Statement) => functions[each.function]?.lastLine === line && DEFER.test(code.textOf(each));
  return own.find((each) => each.line === line) ?? own.findLast(isDeferred);
}

function callIn(statement: Statement, code: CodeOfRun): string {
  return code.textOf(statement).replace(DEFER, '');
}

/** The last step of the last process that has ended itself in a statement's function. */
function exitAt({ function: own }: Statement, run: RecordedRun, code: CodeOfRun): RecordedStep | undefined {
  return exitsOf(run)
    .flatMap(({ node, event }) => stepsOf(run, node, 0, event).slice(-1))
    .findLast((step) => code.ranIn(step).some(({ statement }) => statement.function === own));
}

function formatBlocked(frames: readonly Statement[], code: CodeOfRun): string[] {
  return [chalk.bold('The lines of the blocked goroutine:'), ...frames.map((frame) => quoted(frame, code)), ''];
}

/** The source around the statement before which a goroutine was paused. */
function formatHeld(held: Statement, code: CodeOfRun): string[] {
  const { file, line, function: own } = held;
  const starts = callersOf(code, held).filter((each) => /^go (?!func\b)/.test(code.textOf(each)));
  const { firstLine = line, lastLine = line } = code.code.functions[own] ?? {};
  const from = Math.max(firstLine, line - AROUND_HOLD.before);
  const lines = code.linesOf(file).slice(from - 1, Math.min(lastLine - 1, line + AROUND_HOLD.after));
  return [
    chalk.bold(hanging('', `Other goroutines ran before line ${line} of ${file}:`)),
    ...starts.slice(0, 1).map((each) => quoted(each, code)),
    ...lines.map((text, at) => hanging(from + at === line ? '> ' : '  ', `${from + at}: ${text.trim()}`)),
    '',
  ];
}

function quoted(statement: Statement, code: CodeOfRun): string {
  return hanging('  ', `${placeOf(statement)}: ${code.textOf(statement)}`);
}

/** The way that the first goroutine of a deadlock has taken after its line, and the lines of the others. */
function formatDeadlock(frames: readonly Statement[], end: RecordedStep, run: RecordedRun, code: CodeOfRun): string[] {
  const [first, ...others] = frames;
  const isOwn = ({ statement }: Ran) => statement.function === first?.function;
  // The goroutines that came later have stopped at the same line.
  const wayIn = (step: RecordedStep) => {
    const ran = code.ranIn(step);
    const goesOn = (each: Ran, at: number) =>
      each.statement === first &&
      ran.some((next, later) => later > at && next.turn === each.turn && isOwn(next) && next.statement !== first);
    const start = ran.findLastIndex(goesOn);
    if (start < 0) return [];
    return ran.flatMap((each, at) =>
      at >= start && each.turn === ran[start]?.turn && isOwn(each) ? code.executionAt(step, at) : [],
    );
  };
  const step = run.record.steps.findLast((each) => each.node === end.node && wayIn(each).length > 0);
  const way = [...groupBy(step ? wayIn(step) : [], ({ line }) => line).values()].flatMap((same) => same.slice(-1));
  const shown = way.length > HOLDER_LINES_MAX ? [...way.slice(0, 2), ...way.slice(2 - HOLDER_LINES_MAX)] : way;
  const rest = [...new Set(step ? others : frames)].filter(
    (frame) => !shown.some(({ statement }) => statement === frame),
  );
  return [
    chalk.bold(
      hanging('', `${run.name(end.node)} is stuck${step ? ` after this ran at ${showNumber(step.atMs)} ms` : ''}:`),
    ),
    ...(step ? formatExecutions(code, shown, step, '  ') : []),
    ...rest.map((frame) => quoted(frame, code)),
    '',
  ];
}

function messageIn(step: RecordedStep, run: RecordedRun): string[] {
  const message = run.messageOf(step);
  // An entry that is applied has little to do with the message that has committed it.
  if (message === undefined || step.applies !== undefined) return [];
  const request = `${nameOf(message)} ${shorten(run.value(message.args), MESSAGE_CHARS)}`;
  if (step.told === 'rpc') return [`on ${request} from ${run.name(message.from)}`];
  const reply = message.returned === step.event ? shorten(run.value(message.value), MESSAGE_CHARS) : 'no reply';
  return [`on ${reply} from ${run.name(message.to)} to ${request}`];
}

/** A client has little state of its own. So the statements that made the reply are shown, on which it has crashed. */
function formatReplier(step: RecordedStep, run: RecordedRun, code: CodeOfRun): string[] {
  const message = run.messageOf(step);
  const replying = run.isClient(step.node) && message?.returned === step.event ? run.step(message.replied) : undefined;
  if (replying === undefined) return [];
  const steps = [...new Set([run.step(message?.arrived) ?? replying, replying])];
  const excerpt = excerptOf(
    code,
    { criteria: executionsOf(code, steps, { effect: EFFECTS.replying }) },
    REPLIER_LINES_MAX,
  );
  return formatExecutions(code, excerpt, replying, '    ');
}

function withWriter({ name, value, writer, declared, element }: Reading, run: RecordedRun, code: CodeOfRun): string {
  if (declared !== undefined) return `${name} = ${value} [${declared}]`;
  const statement = code.statementAt(writer.site);
  const by = statement === undefined ? '' : ` by ${placeOf(statement)}: ${code.textOf(statement)}`;
  return `${name} = ${value}, ${element === undefined ? '' : `${element} `}set at ${timeOf(run, writer.event)}${by}`;
}
