import { known } from '../../../base/assert.ts';
import { groupBy } from '../../../base/group-by.ts';
import type { KeyEvent } from '../../../failures/obligations/key-event.ts';
import type { Facts } from '../../../failures/obligations/obligation.ts';
import { describeStep } from '../../../failures/record/describe-step.ts';
import { fileOperationsOf } from '../../../failures/record/file-operations.ts';
import type { Row } from '../../../failures/record/row.ts';
import { rowAt } from '../../../failures/record/row.ts';
import { attemptAt, showMessage, type TaskAttempt, taskAttemptsOf } from './task-attempts.ts';

export interface FailedJob extends Facts {
  /** The attempt of a task that has failed, or that has made the wrong output. */
  attempt: TaskAttempt | undefined;
}

/** Undefined for a run of another lab. */
export function failedJobOf(facts: Facts): FailedJob | undefined {
  const names = facts.run.record.nodes.map(({ name }) => name);
  // Two-phase commit has a coordinator, too.
  if (!names.includes('coordinator') || names.includes('clerk 0')) return undefined;
  return { ...facts, attempt: failedAttempt(facts) };
}

/** The last attempt of the task that the checker names; else of one that has missed a file, was never reported, or was repeated. */
function failedAttempt({ run, question: { evidence, kind } }: Facts): TaskAttempt | undefined {
  const attempts = taskAttemptsOf(run);
  const named = attempts.find(({ steps }) => steps.some(({ event }) => event === evidence.at(-1)?.event));
  const tasks = [...groupBy(attempts, ({ task }) => task).values()].reverse();
  const unfinished = tasks.find((own) => own.every(({ report }) => report === undefined));
  const [repeated = []] = tasks.sort((a, b) => b.length - a.length);
  if (named !== undefined) return attempts.findLast(({ task }) => task === named.task);
  const made = new Set(fileOperationsOf(run).flatMap(({ isChange, target }) => (isChange ? target : [])));
  const deprived = attempts.findLast(({ files }) =>
    files.some((use) => !use.isChange && use.isMissing && made.has(use.name)),
  );
  if (kind === 'hang') return (repeated.length > 2 ? repeated : (unfinished ?? repeated)).at(-1);
  return deprived ?? (unfinished ?? (repeated.length > 1 ? repeated : [])).at(-1);
}

/** The steps that hand out and end the task of a job's key events. */
export function touchesInJob({ run, question, attempt }: FailedJob, keyEvents: readonly KeyEvent[]): Row[] {
  const causes = keyEvents.filter(({ role, isCause }) => role === 'mistake' || isCause);
  // The task of a worker's step says enough about it.
  if (causes.length > 0)
    return causes.flatMap(({ event }) => {
      const { given, node = -1 } = attemptAt(run, event) ?? {};
      return given === undefined ? [] : rowAt(run, given.sent, `gives ${run.name(node)} ${showMessage(run, given)}`);
    });
  if (attempt === undefined) return [];
  const attempts = taskAttemptsOf(run).filter(({ task }) => task === attempt.task);
  const first = attempts.at(-2) ?? attempt;
  const endOf = ({ report, steps, node }: TaskAttempt): Row[] => {
    const last = known(steps.at(-1), 'step of an attempt');
    const arrival = run.step(report?.arrived);
    if (arrival !== undefined) return [rowAt(run, arrival.event, describeStep(run, arrival).text)];
    if (report?.arrived !== undefined) return [];
    if (report !== undefined)
      return [{ event: report.sent, node, text: `reports its task in ${report.rpc.method}, and the message is lost` }];
    const hasEnded = run.record.stops.some((stop) => stop.node === node && stop.event >= last.event);
    return [
      {
        event: last.event,
        node,
        text: hasEnded ? 'ends without having reported its task' : 'has not reported its task',
      },
    ];
  };
  const givingOf = ({ given, node }: TaskAttempt): Row => {
    const times = attempts.length > 2 && given === attempt.given ? ` (${attempts.length} times in all)` : '';
    return rowAt(run, given.sent, `gives ${run.name(node)} ${showMessage(run, given)}${times}`);
  };
  return [
    givingOf(attempt),
    ...(question.kind === 'hang' ? endOf(attempt) : []),
    ...(first === attempt ? [] : endOf(first)),
    ...(first === attempt ? [] : [givingOf(first)]),
  ];
}
