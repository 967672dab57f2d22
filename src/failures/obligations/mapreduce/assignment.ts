import { groupBy } from '../../../base/group-by.ts';
import { showNumber } from '../../../base/show-number.ts';
import type { RecordedMessage } from '../../../testkit/lab-test/observed-run/run-record.ts';
import type { ParsedCode } from '../../own-code/parsed-code.ts';
import { field, nameOf, shorten } from '../../record/describe-step.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import {
  attemptAt,
  isReassigned,
  showReply,
  showTask,
  type TaskAttempt,
  taskAttemptsOf,
} from '../../record/task-attempts.ts';
import { statesOf } from '../../trail/job-trail.ts';
import type { Trail } from '../../trail/trail.ts';
import type { KeyEvent } from '../key-event.ts';
import type { Obligation } from '../obligation.ts';
import { cause, firstOf, mistake, msBetween, seen, stepsOf } from '../obligation.ts';
import { coordinatorOf, lastDone } from './job-steps.ts';
import { isReported } from './order.ts';

const END = Number.POSITIVE_INFINITY;
/** The lab's time for a task. */
const TIMEOUT_MS = 10_000;
/** A program's clock counts whole milliseconds, so its timers may end a little early. */
const ROUNDING_MS = 1;
/** A coordinator need not believe a report that comes later than this after the task began. */
const IN_TIME_MS = 5_000;
/** A task that was done in time so often is not repeated because of a fault. */
const ROUNDS_MIN = 3;

/** Go’s `net/rpc` knows the methods that a worker calls. */
export const callsKnownMethods: Obligation<Trail> = ({ run, code }) =>
  firstOf(run.record.messages, (message) => {
    const { value, sent, method } = message;
    const error = run.record.texts[value ?? -1]?.startsWith('{"error":') ? field(run.value(value), 'error') : undefined;
    if (typeof error !== 'string' || !error.startsWith("rpc: can't find")) return undefined;
    const declared = code && declarationOf(code, nameOf(message));
    const what = `calls ${method}, and gets the error ${shorten(error, 80)}${declared ? `; ${declared}` : ''}`;
    return [{ ...mistake(run, sent, what, 'rpc-name'), effect: 'send' }];
  });

/** A method that nobody can call has no statements, so it is looked for in the source. */
function declarationOf({ program }: ParsedCode, name: string): string | undefined {
  const method = program.funcs.find((each) => each.receiver && each.name.toLowerCase() === name.toLowerCase());
  return method && `${method.file}:${method.firstLine} declares ${method.name}(${method.params.join(', ')})`;
}

/** A task runs once unless a worker fails. */
export const assignsOnce: Obligation<Trail> = (trail) => {
  const [first, second] = trail.failure.evidence.map(({ event }) => attemptAt(trail.run, event));
  return first && second && first !== second ? repetition(trail, first, second) : undefined;
};

/** A task that is done in time is not repeated, and a lost one is handed out again. */
export const tasksEnd: Obligation<Trail> = (trail) => {
  const { run } = trail;
  const tasks = [...groupBy(taskAttemptsOf(run), ({ task }) => task).values()];
  const isInTime = ({ given, report }: TaskAttempt) =>
    report?.arrived !== undefined && msBetween(run, given.returned ?? 0, report.arrived) < IN_TIME_MS;
  // The repetitions go on until the end.
  const endless = tasks
    .map((own) => own.filter(isInTime))
    .find((own) => roundsIn(own) >= ROUNDS_MIN && msBetween(run, own.at(-1)?.given.sent ?? 0) < 3 * TIMEOUT_MS);
  if (endless !== undefined) return repetition(trail, endless[0]!, endless[1]!);
  const lost = tasks.flatMap((own) => (isReported(run, own[0]!, END) ? [] : own.slice(-1)));
  return firstOf(lost, (attempt) => neverReassigned(trail, attempt)) ?? neverDone(trail, tasks);
};

/** The number of attempts in a row that were each given out after the report of the one before. Parallel ones count once. */
function roundsIn(attempts: readonly TaskAttempt[]): number {
  let [rounds, reported] = [0, 0];
  for (const { given, report } of attempts) {
    if ((given.replied ?? 0) < reported) continue;
    rounds++;
    reported = report?.arrived ?? END;
  }
  return rounds;
}

/** The step that leads from one attempt at a task to the next. */
function repetition(trail: Trail, first: TaskAttempt, second: TaskAttempt): KeyEvent[] | undefined {
  const { run } = trail;
  const [{ report }, since = 0, until = 0] = [first, first.given.replied, second.given.replied];
  const task = showTask(run, first);
  const names = ({ given }: TaskAttempt) => run.record.texts[given.value ?? -1]?.includes(first.task);
  if (names(first) && !names(second)) {
    const what = `starts ${task} again after the reply ${showReply(run, second.given)}`;
    return [cause(run, second.given.returned ?? 0, what, { effect: 'send' })];
  }
  const states = statesOf(trail, first).filter(({ step }) => step.event > since && step.event < until);
  const reset = states.findLast(({ step }) => step.event !== report?.arrived);
  const [event, focus] = [reset?.step.event ?? until, reset && { site: reset.site }];
  if (report?.arrived !== undefined && report.arrived <= event) {
    if (!states.some(({ step }) => step.event === report.arrived)) return uncounted(trail, first, second);
    return [
      seen(run, report.arrived, `gets ${showReport(run, report)}`),
      cause(run, event, `reassigns ${task} after its report`, focus),
    ];
  }
  const ms = msBetween(run, since, event);
  const again = reset ? `takes ${task} back` : `gives ${run.name(second.node)} ${showReply(run, second.given)}`;
  const what = `${again} ${showNumber(ms)} ms after it gave ${reset ? 'it' : 'the same task'} to ${run.name(first.node)}`;
  const step = run.step(event)!;
  const timing = trail.code?.hasEffect(step, 'clock') ? { effect: 'clock' as const } : undefined;
  const giving = `gives ${run.name(first.node)} ${showReply(run, first.given)}`;
  // The time of a task may be set when it is given out.
  const isTimed = trail.code?.hasEffect(run.step(since)!, 'sleep');
  return [
    isTimed || timing ? cause(run, since, giving, isTimed ? { effect: 'sleep' } : {}) : seen(run, since, giving),
    {
      ...(ms < TIMEOUT_MS - ROUNDING_MS ? mistake(run, event, what, 'assign-once') : cause(run, event, what)),
      ...(focus ?? timing),
    },
  ];
}

/** A task is given out again after its report. Either the report does not say which task is done, or the coordinator ignores it. */
function uncounted({ run }: Trail, first: TaskAttempt, second: TaskAttempt): KeyEvent[] | undefined {
  const { report, given } = first;
  if (report?.arrived === undefined) return undefined;
  const [call, effect] = [showReport(run, report), 'send' as const];
  const attempts = taskAttemptsOf(run);
  // A request for a task reports nothing if reports have a method of their own, or if it equals the worker's first one.
  const asks = (each: TaskAttempt) => each.report === undefined || each.report.method === each.given.method;
  const isSilent = ({ node, report: own }: TaskAttempt) =>
    own === undefined || run.record.messages.find(({ from }) => from === node)?.args === own.args;
  if (asks(first) && (!attempts.every(asks) || (isSilent(first) && !attempts.every(isSilent))))
    return [mistake(run, report.sent, `calls ${call} without having reported its task`, 'report-task')];
  const twin = attempts.find((each) => each.task !== first.task && each.report?.args === report.args);
  const isSame = given.value === second.given.value;
  const again = isSame ? 'reassigns the task' : `gives out ${showReply(run, second.given)}`;
  const what = `gets ${call}, and ${second.given.replied === report.arrived ? '' : 'later '}${again}`;
  const reports = `reports ${showTask(run, first)}`;
  if (twin === undefined)
    return [
      cause(run, report.sent, reports, { effect }),
      isSame ? mistake(run, report.arrived, what, 'count-report') : cause(run, report.arrived, what),
      ...(second.given.replied === undefined || second.given.replied === report.arrived
        ? []
        : [
            cause(run, second.given.replied, `gives ${run.name(second.node)} ${showReply(run, second.given)}`, {
              effect: 'reply',
            }),
          ]),
    ];
  const unclear = `finishes ${showTask(run, first)}, and calls ${call}, as after ${showTask(run, twin)}`;
  return [{ ...cause(run, report.sent, unclear, { effect }), isMain: true }, cause(run, report.arrived, what)];
}

/** Workers go on asking long after a task was lost. The step that matters is the one in which its time has run out. */
function neverReassigned(trail: Trail, attempt: TaskAttempt): KeyEvent[] | undefined {
  const { run } = trail;
  if (isReassigned(run, attempt)) return undefined;
  const since = attempt.given.replied ?? 0;
  const later = stepsOf(run, coordinatorOf(run), since);
  const overdue = later.filter(({ event }) => msBetween(run, since, event) > TIMEOUT_MS - ROUNDING_MS);
  const asked = run.record.messages.findLast(({ from, arrived }) => from !== attempt.node && arrived !== undefined);
  if (!asked || !run.statusAt(asked.from, END).isUp || msBetween(run, since) < 1.5 * TIMEOUT_MS) return undefined;
  const soon = overdue.filter(({ event }) => msBetween(run, since, event) < 2 * TIMEOUT_MS);
  const change = statesOf(trail, attempt).findLast(({ step }) => step.event > since);
  const isTimed = trail.code?.hasEffect(run.step(since)!, 'sleep');
  const step =
    change?.step ??
    (isTimed ? soon.find(({ told, ran }) => told === 'timer' && ran !== undefined) : undefined) ??
    soon.find((each) => trail.code?.hasEffect(each, 'clock')) ??
    soon.find(({ told }) => told === 'rpc');
  const giving = `gives ${run.name(attempt.node)} ${showReply(run, attempt.given)}`;
  if (step === undefined) return [cause(run, since, `${giving}; the task is neither reported nor reassigned`)];
  const timing = trail.code?.hasEffect(step, 'clock') ? { effect: 'clock' as const } : {};
  const focus = change ? { site: change.site } : { ...timing, isUnchecked: true as const };
  const what = `does not reassign the task of ${run.name(attempt.node)}, which is never reported`;
  // A coordinator that answers nobody may be deadlocked.
  const isProven = overdue.some(({ replies }) => replies !== undefined);
  // An RPC that has changed the task's state may have been taken for its report. Then no timeout is missing.
  if (change?.step.told === 'rpc' && !('effect' in timing)) {
    const message = run.messageOf(change.step);
    const gets = `gets ${message ? showReport(run, message) : 'an RPC'}, and changes what seems to be the state of that task`;
    return [cause(run, since, giving), cause(run, step.event, gets, focus)];
  }
  return [
    cause(run, since, giving),
    { ...(isProven ? mistake(run, step.event, what, 'task-timeout') : cause(run, step.event, what)), ...focus },
  ];
}

/** All tasks have been reported. Either a report has changed nothing, or the coordinator does not see that the job is done. */
function neverDone(trail: Trail, tasks: readonly TaskAttempt[][]): KeyEvent[] | undefined {
  const { run } = trail;
  const reports = tasks.flatMap((own) => own.find(({ report }) => report?.arrived !== undefined)?.report ?? []);
  const report =
    reports.find(({ arrived }) => run.step(arrived)?.changes === undefined) ??
    reports.sort((a, b) => a.sent - b.sent).at(-1);
  if (report?.arrived === undefined || reports.length < tasks.length) return undefined;
  const last = run.record.messages.at(-1);
  const isDeserted = !run.statusAt(last?.from ?? 0, END).isUp;
  const asked = isDeserted ? lastDone(trail, END) : undefined;
  return [
    cause(run, report.arrived, `gets ${showReport(run, report)}`),
    ...(asked ? [cause(run, asked.event, `returns false from ${run.method('done')}()`, { effect: 'return' })] : []),
  ];
}

function showReport(run: RecordedRun, report: RecordedMessage): string {
  return `${nameOf(report)} ${shorten(run.value(report.args), 100)}`;
}
