import chalk from 'chalk';
import type { Reading } from '../../failures/diagnose/stall/values-read.ts';
import { timeOf } from '../../failures/diagnose/stall/wait.ts';
import { marksOf } from '../../failures/diagnose/trail/trail.ts';
import type { CodeOfRun } from '../../failures/own-code/code-of-run.ts';
import { nameOf, shorten } from '../../failures/record/describe-step.ts';
import type { RecordedRun } from '../../failures/record/recorded-run.ts';
import { keyOf } from '../../failures/record/writes.ts';
import type { RecordedStep } from '../../labs/lab-test/observed-run/run-record.ts';
import type { RunFailure } from '../../labs/lab-test/test-run.ts';
import { placesIn } from '../../submission/places-in.ts';
import { hanging, placeOf, valuesUsed } from './format-code.ts';

/** The innermost frame is often a small function that indexes a list, and its callers have the wrong index. */
const FRAMES_MAX = 3;
const READINGS_MAX = 4;
const MESSAGE_CHARS = 150;

/** The lines of a panic or an exception, the message that led to it, and the last writers of the variables that the lines use. */
export function formatCrash({ kind, event, stack }: RunFailure, run: RecordedRun, code: CodeOfRun): string[] {
  const step = run.step(event);
  if (kind !== 'crash' || step === undefined) return [];
  const { statements } = code.code;
  const frames = placesIn(stack)
    .flatMap(
      ({ file, line }) => statements.find((each) => each.line === line && `/${file}`.endsWith(`/${each.file}`)) ?? [],
    )
    .slice(0, FRAMES_MAX);
  // The stacks of a deadlock are those of earlier steps.
  if (!code.ranIn(step).some(({ statement }) => statement.function === frames[0]?.function)) return [];
  const use = { statements: frames, marks: marksOf(run, keyOf(run, step)) };
  const readings = valuesUsed(code, code.variables.at(step.node, event), use);
  return [
    chalk.bold(hanging('', `${run.name(step.node)} at the crash:`)),
    ...frames.map((frame) => hanging('  ', `${placeOf(frame)}: ${code.textOf(frame)}`)),
    ...messageIn(step, run).map((text) => hanging('  ', text)),
    ...readings.slice(0, READINGS_MAX).map((each) => chalk.cyan(hanging('    ', withWriter(each, run, code)))),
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

function withWriter({ name, value, writer }: Reading, run: RecordedRun, code: CodeOfRun): string {
  const statement = code.statementAt(writer.site);
  const by = statement === undefined ? '' : ` by ${placeOf(statement)}: ${code.textOf(statement)}`;
  return `${name} = ${value}, set at ${timeOf(run, writer.event)}${by}`;
}
