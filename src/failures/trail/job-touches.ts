import { known } from '../../base/assert.ts';
import type { KeyEvent, Touch } from '../obligations/key-event.ts';
import { attemptAt, showReply, type TaskAttempt, taskAttemptsOf } from '../record/task-attempts.ts';
import type { Trail } from './trail.ts';

/** The steps that hand out and end the task of a job's key events. */
export function touchesInJob({ run, holdings, failure, attempt }: Trail, keyEvents: readonly KeyEvent[]): Touch[] {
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
    return [{ event: last.event, text: `${hasEnded ? 'ends' : 'is still busy'} without having reported its task` }];
  };
  const givingOf = ({ given, node }: TaskAttempt): Touch => {
    const times = attempts.length > 2 && given === attempt.given ? ` (${attempts.length} times in all)` : '';
    return { event: given.replied ?? 0, text: `gives ${run.name(node)} ${showReply(run, given)}${times}` };
  };
  const until = failure.kind === 'liveness' ? failure.event : (attempt.given.replied ?? 0);
  const writers = holdings.filter(({ step }) => step.event <= until && step.told !== 'boot');
  return [
    givingOf(attempt),
    ...(failure.kind === 'liveness' ? endOf(attempt) : []),
    ...(first === attempt ? [] : endOf(first)),
    ...writers
      .slice(-2)
      .reverse()
      .map(({ step }) => ({ event: step.event })),
    ...(first === attempt ? [] : [givingOf(first)]),
  ];
}
