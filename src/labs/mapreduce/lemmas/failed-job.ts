import { known } from '../../../base/assert.ts';
import { groupBy } from '../../../base/group-by.ts';
import type { Facts, KeyEvent, Touch } from '../../../failures/obligations/obligation.ts';
import { fileOperationsOf } from '../../../failures/record/file-operations.ts';
import { attemptAt, showReply, type TaskAttempt, taskAttemptsOf } from './task-attempts.ts';

export interface FailedJob extends Facts {
  /** The attempt of a task that has failed, or that has made the wrong output. */
  attempt: TaskAttempt | undefined;
}

/** Undefined for a run of another lab, and for a failure that no step explains. */
export function failedJobOf(facts: Facts): FailedJob | undefined {
  const names = facts.run.record.nodes.map(({ name }) => name);
  // Two-phase commit has a coordinator, too.
  if (!names.includes('coordinator') || names.includes('clerk 0')) return undefined;
  if (!['safety', 'liveness', 'performance', 'crash'].includes(facts.failure.kind)) return undefined;
  return { ...facts, attempt: failedAttempt(facts) };
}

/** The last attempt of the task that the checker names; else of one that has missed a file, was never reported, or was repeated. */
function failedAttempt({ run, failure: { evidence, kind } }: Facts): TaskAttempt | undefined {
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
  if (kind === 'liveness') return (repeated.length > 2 ? repeated : (unfinished ?? repeated)).at(-1);
  return deprived ?? (unfinished ?? (repeated.length > 1 ? repeated : [])).at(-1);
}

/** The steps that hand out and end the task of a job's key events. */
export function touchesInJob({ run, failure, attempt }: FailedJob, keyEvents: readonly KeyEvent[]): Touch[] {
  const causes = keyEvents.filter(({ role, isCause }) => role === 'mistake' || isCause);
  // The task of a worker's step says enough about it.
  if (causes.length > 0)
    return causes.flatMap(({ event }) => {
      const { given, node = -1 } = attemptAt(run, event) ?? {};
      return given?.replied === undefined
        ? []
        : { event: given.replied, text: `gives ${run.name(node)} ${showReply(run, given)}` };
    });
  if (attempt === undefined) return [];
  const attempts = taskAttemptsOf(run).filter(({ task }) => task === attempt.task);
  const first = attempts.at(-2) ?? attempt;
  const endOf = ({ report, steps, node }: TaskAttempt): Touch[] => {
    const last = known(steps.at(-1), 'step of an attempt');
    if (report?.arrived !== undefined) return [{ event: report.arrived }];
    if (report !== undefined) return [{ event: report.sent, text: `calls ${report.method}, and the call is lost` }];
    const hasEnded = run.record.stops.some((stop) => stop.node === node && stop.event >= last.event);
    return [
      { event: last.event, text: hasEnded ? 'ends without having reported its task' : 'has not reported its task' },
    ];
  };
  const givingOf = ({ given, node }: TaskAttempt): Touch => {
    const times = attempts.length > 2 && given === attempt.given ? ` (${attempts.length} times in all)` : '';
    return { event: given.replied ?? 0, text: `gives ${run.name(node)} ${showReply(run, given)}${times}` };
  };
  return [
    givingOf(attempt),
    ...(failure.kind === 'liveness' ? endOf(attempt) : []),
    ...(first === attempt ? [] : endOf(first)),
    ...(first === attempt ? [] : [givingOf(first)]),
  ];
}
