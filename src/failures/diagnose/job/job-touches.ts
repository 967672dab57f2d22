import { known } from '../../../base/assert.ts';
import { groupBy } from '../../../base/group-by.ts';
import { showValue } from '../../record/describe-step.ts';
import { type FileOperation, fileOperationsOf, showFileOperation } from '../../record/file-operations.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { type TaskAttempt, taskAttemptsOf } from '../../record/task-attempts.ts';
import type { Touch } from '../trail/touches.ts';
import type { Trail } from '../trail/trail.ts';

export function touchesInJob({ run, holdings, failure, attempt }: Trail): Touch[] {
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
    return { event: given.replied ?? 0, text: `gives ${run.name(node)} ${showValue(run.value(given.value))}${times}` };
  };
  const until = failure.kind === 'liveness' ? failure.event : (attempt.given.replied ?? 0);
  const writers = holdings.filter(({ step }) => step.event <= until && step.told !== 'boot');
  return [
    givingOf(attempt),
    ...oddFile(run, attempt, failure.kind === 'safety').map((each) => ({
      event: each.event,
      text: showFileOperation(each),
    })),
    ...(failure.kind === 'liveness' ? endOf(attempt) : []),
    ...(first === attempt ? [] : endOf(first)),
    ...writers
      .slice(-2)
      .reverse()
      .map(({ step }) => ({ event: step.event })),
    ...(first === attempt ? [] : [givingOf(first)]),
  ];
}

/** So many operations on a file are told. */
const FILE_OPERATIONS_MAX = 3;

/** The operations on the attempt's most unusual file: one that was missing, one that several workers have changed, or its output. */
function oddFile(run: RecordedRun, attempt: TaskAttempt, isOutputWrong: boolean): FileOperation[] {
  const byName = groupBy(fileOperationsOf(run), ({ target }) => target);
  const writersOf = ({ target }: FileOperation) =>
    new Set(byName.get(target)?.flatMap(({ isChange, node }) => (isChange ? node : []))).size;
  const odd =
    attempt.files.findLast(({ isChange, isMissing }) => isMissing && !isChange) ??
    (isOutputWrong
      ? (attempt.files.find((each) => writersOf(each) > 1) ?? attempt.files.findLast(({ isChange }) => isChange))
      : undefined);
  const all = (odd && byName.get(odd.target)) ?? [];
  const last = [...groupBy(all, ({ node, operation }) => `${node} ${operation}`).values()].flatMap((same) =>
    same.slice(-1),
  );
  return last.sort((a, b) => b.event - a.event).slice(0, FILE_OPERATIONS_MAX);
}
