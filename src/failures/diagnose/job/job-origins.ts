import type { RecordedRun } from '../../record/recorded-run.ts';
import { requestsOf } from '../../record/requests.ts';
import { taskAttemptsOf } from '../../record/task-attempts.ts';
import { stepsOf } from '../mistakes/detector.ts';
import type { Trail } from '../trail/trail.ts';

type Events = (number | undefined)[];

export function originsInJob({ run, failure, attempt }: Trail): Events {
  const named = failure.evidence.at(-1);
  // A task that should not have begun was handed out by the coordinator.
  if (named?.role === 'consequence') return [attempt?.given.replied];
  const attempts = taskAttemptsOf(run);
  const missing = attempt?.files.findLast(({ isChange, isMissing }) => isMissing && !isChange);
  if (missing !== undefined) {
    // A map task writes files whose names differ in their last number.
    const stem = (name: string) => name.replace(/\d+\D*$/, '');
    const maker = attempts.find(({ files }) =>
      files.some(({ isChange, target }) => isChange && stem(target) === stem(missing.name)),
    );
    return (maker?.report?.sent ?? missing.event) < missing.event
      ? [maker?.report?.sent, missing.event]
      : [attempt?.given.replied, missing.event];
  }
  const reports = attempts.flatMap(({ task, report }) => (task === attempt?.task && report?.arrived) || []);
  const lastReport = reports.length > 0 ? Math.max(...reports) : undefined;
  if (failure.kind === 'liveness') return [lastReport];
  const work = attempt && (attempt.steps.find(({ event }) => event === named?.event) ?? attempt.steps.at(-1))?.event;
  const [exit, order] = firstExit(run);
  if (named === undefined) return reports.length > 1 ? [lastReport, exit] : [exit, order];
  return attempt?.report === undefined ? [exit, order] : [work];
}

/** The last step of the first process that has ended by itself, and the last reply that it had got. */
function firstExit(run: RecordedRun): Events {
  const { stops, faults } = run.record;
  const isKilled = ({ event, node }: (typeof stops)[number]) =>
    faults.some((fault) => fault.event === event && fault.groups.flat().includes(node));
  const { node = -1, event = 0 } = stops.find((stop) => !isKilled(stop)) ?? {};
  const order = requestsOf(run).findLast(({ from, returned = Number.NaN }) => from === node && returned <= event);
  return [stepsOf(run, node, 0, event).findLast(({ ran }) => ran !== undefined)?.event, order?.replied];
}
