import { statementsWithin } from '../own-code/find-own-code.ts';
import type { Execution, Trace } from '../slice/trace.ts';

/**
 * The execution of a statement in which a node has crashed. A panic ends its step at once, but after a rejection other calls may
 * still run the same statement.
 *
 * @param last the statement's last execution up to the event of the crash.
 * @returns `isExact` is false if the run does not show which execution it was.
 */
export function crashOf(trace: Trace, last: Execution, event: number): { execution: Execution; isExact: boolean } {
  const { step, stmt } = last;
  if (trace.ranOnce(last)) return { execution: last, isExact: true };
  if (step.event !== event) return { execution: last, isExact: false };
  if (step.goroutines !== undefined) return { execution: last, isExact: true };
  const { paths = [], promises } = trace.run.record.code ?? {};
  const { entries, sites = [] } = promises?.rejection ?? {};
  const end = entries && statementsWithin(paths[step.ran ?? -1] ?? '', entries, trace.code.code);
  const thrown = trace.repeatsOf(last).findLast(({ position }) => position < (end ?? 0));
  if (thrown !== undefined) return { execution: thrown, isExact: true };
  const all = trace.executionsIn(step);
  const isOneCall =
    all.filter((each) => each.stmt === stmt.func.body[0]).length <= 1 &&
    trace.repeatsOf(last).every((each) => trace.turnAt(each) === trace.turnAt(last));
  return { execution: last, isExact: isOneCall || (sites.length === 0 && all.at(-1)?.stmt.line === stmt.line) };
}
