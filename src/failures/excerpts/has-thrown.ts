import type { FullExplanation } from '../explain/explain-run.ts';
import type { Execution, Trace } from '../slice/trace.ts';

/**
 * Tells whether the last execution of a crashing statement is surely the one that threw. A panic ends its step at once, but after
 * a rejection another call may still run the same statement.
 */
export function hasThrown({ failure, rejectedAt }: FullExplanation, trace: Trace, execution: Execution): boolean {
  const { step, stmt } = execution;
  if (trace.ranOnce(execution)) return true;
  if (step.event !== failure?.event) return false;
  if (step.goroutines !== undefined) return true;
  const all = trace.executionsIn(step);
  const isOneCall =
    all.filter((each) => each.stmt === stmt.func.body[0]).length <= 1 &&
    trace.repeatsOf(execution).every((each) => trace.turnAt(each) === trace.turnAt(execution));
  return isOneCall || (rejectedAt === undefined && all.at(-1)?.stmt.line === stmt.line);
}
