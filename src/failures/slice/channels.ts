import type { Path } from '../own-code/variable.ts';
import { type Program, packageOf } from '../source/program.ts';
import { type Expr, isOperation, lastName, operandsOf, type Stmt } from '../source/syntax.ts';
import { type Asked, askValue, askWhyRan, type Lead, ofWrite } from './question.ts';
import { endOf, type Trace } from './trace.ts';

/** The statements that send on a channel. Without types, those are the sends on a channel of the same name, or else of any. */
function sendsOn(program: Program, stmt: Stmt, channel: Expr): Stmt[] {
  const channelOf = ({ assignments }: Stmt) =>
    assignments.flatMap(({ target }) => (isOperation(target, '<-') ? operandsOf(target) : []))[0];
  const element = program.elementOf(stmt, channel);
  const sends = program.stmtsIn(packageOf(stmt.func)).filter((each) => {
    const other = channelOf(each);
    const type = other && program.elementOf(each, other);
    return other !== undefined && (type === undefined || element === undefined || type === element);
  });
  const named = sends.filter(
    (each) => lastName(channel) !== '' && lastName(channelOf(each) ?? channel) === lastName(channel),
  );
  return named.length > 0 ? named : sends;
}

export function ofReceive(trace: Trace, { execution, until }: Asked<'value'>, channel: Expr, path: Path): Lead[] {
  const sent = trace.lastBefore(until ?? execution, sendsOn(trace.program, execution.stmt, channel));
  const write = sent?.stmt.assignments.find(({ target }) => isOperation(target, '<-'));
  return sent && write ? ofWrite(sent, write, path[0] === '#0' ? path.slice(1) : path, { control: 0.6 }) : [];
}

/** A promise has the value with which its `resolve` was last called, which the student has kept as a value. */
export function ofPromise(trace: Trace, { execution, until }: Asked<'value'>, path: Path): Lead[] {
  const { program } = trace;
  const resolvingIn = (stmt: Stmt) =>
    program
      .callsIn(stmt)
      .find((call) => program.effectsOfCall(stmt, call).includes('callback') && call.args.length === 1);
  const stmts = program.stmtsIn(packageOf(execution.stmt.func)).filter(resolvingIn);
  const last = trace.lastBefore(until ?? endOf(execution.step), stmts, { since: execution });
  const expr = last && resolvingIn(last.stmt)?.args[0];
  return last && expr ? [askValue(1, last, expr, path), askWhyRan(0.6, last)] : [];
}
