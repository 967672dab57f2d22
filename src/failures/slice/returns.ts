import type { Path } from '../own-code/variable.ts';
import type { Call, Expr, Func } from '../source/syntax.ts';
import type { Execution, Moment, Trace } from './trace.ts';

/** The `return` with which one of some functions has answered a call. @param until a moment at which the call is over. */
export function returnOf(
  trace: Trace,
  use: Execution,
  callees: readonly Func[],
  call: Call | undefined,
  until?: Moment,
): Execution | undefined {
  const returns = callees.flatMap(({ stmts }) => stmts.filter(({ kind }) => kind === 'return'));
  // The compiler may put an inlined function before the line of its call.
  const since = { step: use.step, position: use.position - Number(use.step.goroutines !== undefined) };
  const found =
    trace.lastBefore(trace.after(use), returns, { since }) ??
    (until && returns.length > 1 ? trace.lastBefore(until, returns, { since: use, isOwn: true }) : undefined);
  const silent = returns.length === 1 ? returns : returns.filter((each) => trace.isSilent(each));
  const [only] = callees.length === 1 && silent.length === 1 ? silent : [];
  const later = only && until && trace.lastBefore(until, [only], { since: use, isOwn: true });
  // A call behind `&&` or `||` may not have been made.
  const made = only && (trace.isSilent(only) || trace.stmtsIn(use.step).includes(only)) ? only : undefined;
  const execution = found ?? later ?? (made && { step: use.step, position: trace.after(use).position - 1, stmt: made });
  return execution && { ...execution, caller: { execution: use, call } };
}

/** The expression of a `return` that has the wanted result, and the rest of the path. */
export function resultOf({ stmt }: Execution, path: Path): { value: Expr | undefined; path: Path } {
  const { values, func, at, line } = stmt;
  const named = func.results.map((text): Expr => ({ kind: 'name', text, at, end: at, line }));
  const results = values.length > 0 ? values : named;
  const isOne = path[0]?.startsWith('#') && results.length > 1;
  return isOne ? { value: results[Number(path[0]?.slice(1))], path: path.slice(1) } : { value: results[0], path };
}
