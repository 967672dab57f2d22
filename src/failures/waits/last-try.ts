import { type Execution, endOf, type Trace } from '../slice/trace.ts';
import type { Func } from '../source/syntax.ts';

/** The way to an effect is followed through at most this many callers. */
const CALLS_MAX = 6;

/** The last time that a node has set out on the way to an effect. */
export interface LastTry {
  /** The last statement on that way which it has run. */
  execution: Execution;
  /** False if it has gone all the way then, and has never set out again. */
  hasTurnedBack: boolean;
}

/**
 * Finds where a node has stopped doing something. A timer that is not set again, or a goroutine that has returned, leaves nothing
 * to see at the end of a run, so the way is learnt from a step that had the effect.
 *
 * @param example an execution of the statement that has the effect, on any node.
 */
export function lastTryOf(trace: Trace, node: number, example: Execution): LastTry | undefined {
  const end = trace.stepsOf(node).at(-1);
  const funcs = callersInStep(trace, example);
  const way = trace
    .executionsIn(example.step)
    .filter(({ stmt, position }) => position < example.position && funcs.has(stmt.func));
  // A function further along the way may have a timer of its own, so only the first one shows that the node has set out.
  const start = way.filter(({ stmt }) => stmt.func === way[0]?.stmt.func).map(({ stmt }) => stmt);
  // A goroutine may wake at the same line for other work, so its conditions and its call say more than that line.
  const lasts = [start.filter((stmt) => stmt.kind === 'if' || stmt === start.at(-1)), start].flatMap(
    (stmts) => (end && trace.lastBefore(endOf(end), [...new Set(stmts)])) ?? [],
  );
  const turn = lasts.find(({ step }) => !trace.stmtsIn(step).includes(example.stmt));
  if (turn === undefined) return lasts[0] && { execution: lasts[0], hasTurnedBack: false };
  const ran = trace.executionsIn(turn.step).filter(({ stmt }) => way.some((each) => each.stmt === stmt));
  return { execution: ran.findLast(({ stmt }) => stmt.kind === 'if') ?? turn, hasTurnedBack: true };
}

/** The function of an execution, and those that have called or started it in the same step. */
function callersInStep(trace: Trace, innermost: Execution): Set<Func> {
  const funcs = new Set<Func>();
  let frame: Execution | undefined = innermost;
  for (let calls = 0; frame?.step === innermost.step && calls <= CALLS_MAX; calls++) {
    funcs.add(frame.stmt.func);
    frame = trace.callerOf(frame)?.execution;
  }
  return funcs;
}
