import type { KeyEvent } from '../../../failures/obligations/key-event.ts';
import { asMistake, cause, mistake } from '../../../failures/obligations/key-event.ts';
import { firstOf, type Obligation, stepsOf } from '../../../failures/obligations/obligation.ts';
import { describeDifference } from '../../../failures/own-code/variable.ts';
import { field } from '../../../failures/record/describe-step.ts';
import { exitsOf } from '../../../failures/record/exits.ts';
import type { Focus } from '../../../failures/slice/focus.ts';
import { OUTCOME } from '../../../harness/nodes/variables/line-log.ts';
import type { Action } from '../../../testkit/lab-test/actions/action.ts';
import type { RecordedRun } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { exitWhenFinished } from '../contract.ts';
import type { FailedJob } from './failed-job.ts';
import { coordinatorOf, lastDone } from './job-steps.ts';
import { showReply, showTask, type TaskAttempt, taskAttemptsOf } from './task-attempts.ts';

const END = Number.POSITIVE_INFINITY;

/** A worker does the task that its reply names. Go leaves a field as it is if the reply has a zero there. */
export const runsGivenTask: Obligation<FailedJob> = ({ run }) => {
  const attempts = taskAttemptsOf(run);
  const fieldsOf = (reply: RecordedMessage | undefined) => field(run.value(reply?.value), 'reply') ?? {};
  return firstOf(attempts, ({ node, given, task, files }) => {
    const earlier = attempts.findLast((each) => each.node === node && each.given.sent < given.sent)?.given;
    const twin = attempts.find((each) => each.task === task && each.given.value !== given.value)?.given;
    const [name] =
      Object.entries(fieldsOf(given)).find(([each, value]) => {
        const kept = field(fieldsOf(earlier), each);
        return value === 0 && kept && kept === field(fieldsOf(twin), each);
      }) ?? [];
    if (name === undefined || files.length === 0) return undefined;
    const what: Action = {
      kind: 'runs-earlier-task',
      reply: showReply(run, given),
      task,
      field: name,
      value: String(field(fieldsOf(twin), name)),
    };
    return [
      {
        ...mistake(run, given.returned ?? 0, what, 'mapreduce.sequential-equivalence/fresh-reply'),
        effect: 'send' as const,
      },
    ];
  });
};

/** The first condition that goes another way in a step than in all steps that hand out a reduce task. */
function partingFrom({ run, code }: FailedJob, event: number): Focus {
  if (code === undefined) return {};
  const ranAt = (at: number | undefined) => code.ranIn(run.step(at)!);
  const usual = taskAttemptsOf(run).flatMap((each) => (each.kind === 'reduce' ? ranAt(each.given.replied) : []));
  const ran = ranAt(event);
  const parting = ran.find(({ statement, outcome }) => {
    const same = usual.filter((each) => each.statement === statement && each.outcome !== OUTCOME.none);
    return outcome !== OUTCOME.none && same.length > 0 && same.every((each) => each.outcome !== outcome);
  });
  return { effect: 'reply', ...(parting && { site: code.siteOf(parting.statement) }) };
}

/** Neither the coordinator nor a worker ends while there is work left. */
export const endsWhenDone: Obligation<FailedJob> = (job) => {
  const { run, question } = job;
  const attempts = taskAttemptsOf(run);
  const coordinator = coordinatorOf(run);
  const exits = idleExitsOf(run);
  const isHang = question.kind === 'hang';
  const isDeserted = run.record.nodes.every((_, node) => node === coordinator || !run.statusAt(node, END).isUp);
  const exit = isHang ? exits.at(-1) : exits[0];
  if (exit === undefined || (isHang && !isDeserted)) return undefined;
  const order = run.record.messages.findLast(({ from }) => from === exit.node);
  const until = order?.replied ?? exit.event;
  const open = attempts.find((attempt) => !isReported(run, attempt, until));
  if (open === undefined && question.property !== exitWhenFinished.name) return undefined;
  return endingOf(job, exit, open && showTask(run, open));
};

/** The steps in which a process decides to end. @param open a task that has not been reported. */
function endingOf(
  job: FailedJob,
  { node, event }: { node: number; event: number },
  open: string | undefined,
): KeyEvent[] {
  const { run } = job;
  const order = run.record.messages.findLast(({ from, returned }) => from === node && returned !== undefined);
  if (order?.replied !== undefined && order.returned !== undefined) {
    const replies: Action = { kind: 'dismisses-worker', reply: showReply(run, order), worker: run.name(node), open };
    return [
      ...surplusReport(job, order.replied),
      cause(run, order.replied, replies, partingFrom(job, order.replied)),
      cause(run, order.returned, { kind: 'exits-after-reply' }, { effect: 'return' }),
    ];
  }
  const last = (node === coordinatorOf(run) && lastDone(job, event)) || stepsOf(run, node, 0, event).at(-1);
  const what: Action =
    node === coordinatorOf(run) ? { kind: 'returns-done', method: run.method('done'), open } : { kind: 'exits', open };
  return last === undefined ? [] : [...surplusReport(job, event), cause(run, last.event, what, { effect: 'return' })];
}

/** The last report before an event that changes the coordinator's state, although the task had been reported before. */
function surplusReport({ run, code }: FailedJob, until: number): KeyEvent[] {
  const attempts = taskAttemptsOf(run);
  // The request that reports a task may also ask for the next one.
  const giving = new Set(run.step(attempts[0]?.given.replied)?.changes?.map(([, , site]) => site));
  const found = attempts.flatMap((attempt) => {
    const step = run.step(attempt.report?.arrived);
    if (step === undefined || step.event > until || !isReported(run, attempt, step.event - 1)) return [];
    const change = code?.variables
      .differencesIn(step)
      .findLast(({ site, after }) => !giving.has(site) && !after?.startsWith('at '));
    if (change === undefined) return [];
    const what: Action = {
      kind: 'counts-second-report',
      task: showTask(run, attempt),
      change: describeDifference(change),
    };
    const counts = cause(run, step.event, what, { site: change.site });
    return [Math.abs(Number(change.after) - Number(change.before)) === 1 ? asMistake(counts) : counts];
  });
  return found.sort((a, b) => a.event - b.event).slice(-1);
}

/** The exits of processes without an open task. The application of the crash test ends its worker in the middle of one. */
function idleExitsOf(run: RecordedRun): ReturnType<typeof exitsOf> {
  return exitsOf(run).filter(({ node }) => !taskAttemptsOf(run).some((each) => each.node === node && !each.report));
}

/** Has a report of the task, by any worker, reached the coordinator up to an event? */
function isReported(run: RecordedRun, { task }: TaskAttempt, until: number): boolean {
  return taskAttemptsOf(run).some((each) => each.task === task && (each.report?.arrived ?? Number.NaN) <= until);
}
