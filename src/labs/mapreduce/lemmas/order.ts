import type { KeyEvent } from '../../../failures/obligations/key-event.ts';
import { cause, mistake } from '../../../failures/obligations/key-event.ts';
import { firstOf, type Obligation, stepsOf } from '../../../failures/obligations/obligation.ts';
import { field } from '../../../failures/record/describe-step.ts';
import { exitsOf } from '../../../failures/record/exits.ts';
import type { Action } from '../../../testkit/lab-test/actions/action.ts';
import type { RecordedRun } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import { exitWhenFinished } from '../contract.ts';
import type { FailedJob } from './failed-job.ts';
import { coordinatorOf, givingsOf, lastDone, partingFrom, surplusReport } from './job-steps.ts';
import { isOpen, type Message, messageIn, showMessage, showTask, taskAttemptsOf } from './task-attempts.ts';

const END = Number.POSITIVE_INFINITY;

/** A worker does the task that its reply names. Go leaves a field as it is if the reply has a zero there. */
export const runsGivenTask: Obligation<FailedJob> = ({ run }) => {
  const attempts = taskAttemptsOf(run);
  const fieldsOf = (reply: Message | undefined) => field(run.value(reply?.value), 'reply') ?? {};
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
      reply: showMessage(run, given),
      task,
      field: name,
      value: String(field(fieldsOf(twin), name)),
    };
    return [
      {
        ...mistake(run, given.arrived ?? 0, what, 'mapreduce.sequential-equivalence/fresh-reply'),
        effect: 'send' as const,
      },
    ];
  });
};

/** Neither the coordinator nor a worker ends while there is work left. */
export const endsWhenDone: Obligation<FailedJob> = (job) => {
  const { run, question } = job;
  const attempts = taskAttemptsOf(run);
  const coordinator = coordinatorOf(run);
  const exits = idleExitsOf(run);
  const isHang = question.kind === 'hang';
  const isDeserted = run.record.nodes.every((_, node) => node === coordinator || !run.statusAt(node, END).isUp);
  // A worker is right to exit once the coordinator has gone.
  const exit = isHang ? (exits.find(({ node }) => node === coordinator) ?? exits.at(-1)) : exits[0];
  if (exit === undefined || (isHang && !isDeserted)) return undefined;
  const until = lastMessageTo(run, exit.node)?.sent ?? exit.event;
  const open = attempts.find((attempt) => isOpen(run, attempt, until));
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
  const order = lastMessageTo(run, node);
  if (order?.arrived !== undefined && order.rpc.from === node) {
    const replies: Action = { kind: 'dismisses-worker', reply: showMessage(run, order), worker: run.name(node), open };
    return [
      ...surplusReport(job, order.sent),
      cause(run, order.sent, replies, partingFrom(job, order.sent, givingsOf(run, 'reduce'))),
      cause(run, order.arrived, { kind: 'exits-after-reply' }, { effect: 'return' }),
    ];
  }
  const last = (node === coordinatorOf(run) && lastDone(job, event)) || stepsOf(run, node, 0, event).at(-1);
  const what: Action =
    node === coordinatorOf(run) ? { kind: 'returns-done', method: run.method('done'), open } : { kind: 'exits', open };
  return last === undefined ? [] : [...surplusReport(job, event), cause(run, last.event, what, { effect: 'return' })];
}

/** The coordinator's last message to a worker, unless a later call of that worker has failed. */
function lastMessageTo(run: RecordedRun, node: number): Message | undefined {
  const last = stepsOf(run, node).findLast(({ told }) => told === 'rpc' || told === 'reply');
  return last && messageIn(run, last);
}

/** The exits of processes without an open task. The application of the crash test ends its worker in the middle of one. */
function idleExitsOf(run: RecordedRun): ReturnType<typeof exitsOf> {
  return exitsOf(run).filter(({ node }) => !taskAttemptsOf(run).some((each) => each.node === node && !each.report));
}
