import type { KeyEvent } from '../obligations/key-event.ts';
import { PROVABLE } from '../obligations/rules.ts';
import { changeOf } from '../own-code/variable.ts';
import { speaksMaelstrom } from '../record/maelstrom-steps.ts';
import { guardsOf } from '../slice/control-dependences.ts';
import type { Sources } from '../slice/sources.ts';
import { type Execution, endOf, type Trace } from '../slice/trace.ts';
import { actsForCaller } from '../source/acts-for-caller.ts';
import { type Call, type Expr, type Func, isOperation, operandsOf, type Stmt } from '../source/syntax.ts';

/** A statement is followed to its caller at most this many times. */
const CALLS_MAX = 4;
/** A function with more statements is no mere setter or wrapper. */
const HELPER_STMTS_MAX = 6;

/**
 * The statement that has made the wrong value of a step, or has removed a file. Most wrong steps have none: the run does not
 * show which check has failed, or where a missing statement belongs.
 */
export function placeOfStep({ trace, state }: Sources, wrong: KeyEvent): Execution | undefined {
  // A standalone program's wrong answer may come from any earlier step.
  const step = speaksMaelstrom(trace.run) ? undefined : trace.run.step(wrong.event);
  if (step === undefined || wrong.unassigned || !PROVABLE.includes(wrong.rule)) return undefined;
  if (wrong.effect === 'remove') {
    // The step may begin after the removal, with the answer to that request.
    const removals = trace.program.stmts.filter((stmt) => trace.program.does(stmt, 'remove'));
    const removal = trace.lastBefore(endOf(step), removals);
    return removal && deciderOf(trace, removal);
  }
  const all = trace.executionsIn(step).filter(({ stmt }) => !stmt.func.isTopLevel);
  const write = lastWriteIn(trace, wrong);
  // The record has only the last writer of a log, which may have appended after another statement has truncated.
  const { variable = [] } = wrong;
  const writers = variable.length > 0 ? state.writersOf(state.packageOf(variable) ?? '', variable) : [];
  if (writers.some((stmt) => stmt !== write?.stmt && all.some((each) => each.stmt === stmt))) return undefined;
  const decider = write && deciderOf(trace, write);
  if (decider === undefined || actsForCaller(decider.stmt.func)) return undefined;
  const guards = guardsOf(trace.program, decider.stmt).map(({ stmt }) => stmt);
  return all.some((each) => guards.includes(each.stmt) && asksPredicate(trace, each)) ? undefined : decider;
}

/** The execution that has last changed what a step is accused of. */
export function lastWriteIn(trace: Trace, { event, site, variable }: KeyEvent): Execution | undefined {
  const step = trace.run.step(event);
  const writer = trace.stmtAt(site ?? changeOf(trace.run, event, variable)?.[2] ?? -1);
  return step && trace.executionsIn(step).findLast(({ stmt }) => stmt === writer && !stmt.func.isTopLevel);
}

/**
 * Has a condition left its decision to another function, as in `if (mayCommit(index))`? Then the run does not show which of
 * the two is wrong. A getter such as `killed()` decides nothing, and a call that sends or changes something is an action.
 */
function asksPredicate(trace: Trace, execution: Execution): boolean {
  const { stmt, step, position } = execution;
  const callsIn = (expr: Expr): Call[] =>
    isOperation(expr, '!', '&&', '||')
      ? operandsOf(expr).flatMap(callsIn)
      : expr.kind === 'call' && expr.args.length > 0
        ? [expr]
        : [];
  const asked = (stmt.condition ? callsIn(stmt.condition) : []).flatMap((call) => trace.program.calleesOf(stmt, call));
  const inside = trace.stmtsIn(step).slice(position + 1, trace.after(execution).position);
  const writers = trace.writersIn(step);
  const isJudging = ({ stmts }: Func) => !stmts.some((each) => trace.program.does(each, 'send'));
  return (
    inside.some((each) => each && asked.includes(each.func) && isJudging(each.func)) &&
    !inside.some((each) => each && writers.has(each))
  );
}

/** A setter or a wrapper does what it is told, so the call is blamed for its statement. */
export function deciderOf(trace: Trace, execution: Execution, calls = 0): Execution {
  const { params, stmts, name } = execution.stmt.func;
  const isTold = params.length > 0 && name !== '' && stmts.length <= HELPER_STMTS_MAX && !stmts.some(decides);
  const isFollowed = (isTold || actsForCaller(execution.stmt.func)) && calls < CALLS_MAX;
  const caller = isFollowed ? trace.callerOf(execution)?.execution : undefined;
  return caller === undefined ? execution : deciderOf(trace, caller, calls + 1);
}

/** A loop that takes a field up to a parameter, as in `for rf.commitIndex < index`, leaves the decision to the caller. */
function decides({ kind, condition, func }: Stmt): boolean {
  if (kind !== 'loop') return kind === 'if';
  const sides = condition && isOperation(condition, '<', '>') ? operandsOf(condition) : [];
  return !(sides.some((side) => side.kind === 'field') && sides.some(({ text }) => func.params.includes(text)));
}
