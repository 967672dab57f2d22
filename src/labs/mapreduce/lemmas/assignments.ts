// The coordinator decides which task a worker gets, so a worker that runs the wrong one is only a symptom.

import { cause, type KeyEvent } from '../../../failures/obligations/key-event.ts';
import { firstOf, msBetween, type Obligation, stepsOf } from '../../../failures/obligations/obligation.ts';
import { type Difference, describeDifference, overlaps } from '../../../failures/own-code/variable.ts';
import type { Action } from '../../../testkit/lab-test/actions/action.ts';
import type { FailedJob } from './failed-job.ts';
import { coordinatorOf, givingsOf, idleRequestsOf, partingFrom, surplusReport } from './job-steps.ts';
import {
  attemptAt,
  isOpen,
  replyOf,
  showMessage,
  showTask,
  type TaskAttempt,
  taskAttemptsOf,
} from './task-attempts.ts';

/** The coordinator gives a task out again only when its time is over. */
export const givesTaskOnce: Obligation<FailedJob> = (job) => {
  const { run, question } = job;
  const attempts = taskAttemptsOf(run);
  const before = ({ task, given }: TaskAttempt) =>
    attempts.findLast((each) => each.task === task && each.given.sent < given.sent);
  const again = question.observation?.kind === 'map-count' ? attempts.find(before) : attemptAt(run, question.event);
  const first = again && before(again);
  if (again === undefined || first === undefined) return undefined;
  const { sent } = again.given;
  const reported = first.report?.arrived ?? Number.POSITIVE_INFINITY;
  const told = (event: number) => ({
    task: showTask(run, first),
    earlier: run.name(first.node),
    afterMs: msBetween(run, first.given.sent, event),
    isFinished: reported <= event,
  });
  const gives = cause(run, sent, { kind: 'gives-task-again', worker: run.name(again.node), ...told(sent) });
  const undone = undoingOf(job, first, sent);
  if (undone === undefined) return [{ ...gives, ...partingFrom(job, sent, [first.given.sent]) }];
  const { step, site } = undone;
  const what: Action = { kind: 'takes-task-back', change: describeDifference(undone), ...told(step.event) };
  const { isCause: _, ...later } = gives;
  return [
    cause(run, step.event, what, { site }),
    ...(step.event < sent ? [{ ...later, role: 'consequence' as const }] : []),
  ];
};

/** The last change, up to an event, that gives a variable the value which it had before a task was given out. */
function undoingOf({ run, code }: FailedJob, { given }: TaskAttempt, until: number): Difference | undefined {
  const giving = run.step(given.sent);
  if (code === undefined || giving === undefined) return undefined;
  // A counter of tasks goes back with every report, so only an element of a list or map belongs to the task.
  const marks = code.variables.differencesIn(giving).filter(({ path }) => path.some((each) => each.startsWith('[')));
  const steps = stepsOf(run, coordinatorOf(run), given.sent, until).filter(({ changes = [] }) =>
    changes.some(([changed]) => marks.some(({ path }) => overlaps(changed, path))),
  );
  const undoes = ({ path, after }: Difference) =>
    after !== undefined && marks.some((mark) => mark.path.join() === path.join() && mark.before === after);
  return firstOf(steps.toReversed(), (step) => code.variables.differencesIn(step).find(undoes));
}

/** No reduce task is given out before all map tasks have been reported. */
export const reducesAfterMaps: Obligation<FailedJob> = (job) => {
  const { run, question } = job;
  const attempts = taskAttemptsOf(run);
  const first = attempts.find(({ kind, files }) => kind === 'reduce' && files.some((use) => use.operation === 'read'));
  if (first === undefined) return undefined;
  const { sent } = first.given;
  const open = attempts.find((each) => each.kind === 'map' && isOpen(run, each, sent));
  // A map task leaves no trace if its worker crashes before it begins.
  const isDeprived = question.stack && attempts.some(({ kind, files }) => kind === 'reduce' && files.at(-1)?.isMissing);
  if (open === undefined) return isDeprived ? orNothing(surplusReport(job, sent)) : undefined;
  const what: Action = { kind: 'gives-reduce-task', worker: run.name(first.node), open: showTask(run, open) };
  const focus = partingFrom(job, sent, givingsOf(run, 'map'));
  return [cause(run, sent, what, focus), ...surplusReport(job, sent)];
};

function orNothing(keyEvents: KeyEvent[]): KeyEvent[] | undefined {
  return keyEvents.length > 0 ? keyEvents : undefined;
}

/** A worker that asks gets a task as long as one of the present phase has never been given out. */
export const keepsWorkersBusy: Obligation<FailedJob> = (job) => {
  const { run, question } = job;
  if (question.observation?.kind !== 'serial-tasks') return undefined;
  const { task: kind } = question.observation;
  const own = taskAttemptsOf(run).filter((each) => each.kind === kind);
  const firsts = own.filter((attempt) => own.find(({ task }) => task === attempt.task) === attempt);
  return firstOf(idleRequestsOf(run), (request) => {
    const { sent } = replyOf(request);
    const next = firsts.find(({ given }) => given.sent > sent);
    if (next === undefined || next === firsts[0]) return undefined;
    const what: Action = {
      kind: 'withholds-task',
      reply: showMessage(run, replyOf(request)),
      worker: run.name(request.from),
      task: showTask(run, next),
    };
    return [cause(run, sent, what, partingFrom(job, sent, givingsOf(run, kind)))];
  });
};
