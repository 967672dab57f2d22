import type { Path } from '../own-code/variable.ts';
import { groupName } from '../record/requests.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import type { Program } from '../source/program.ts';
import { packageOf } from '../source/program.ts';
import { type Expr, isOperation, lastName, operandsOf, type Stmt } from '../source/syntax.ts';
import { type Asked, askValue, askWhyRan, type Lead, ofWrite } from './question.ts';
import { isSameField, type Sources } from './sources.ts';
import { byTime, type Execution, endOf, type Moment, type Trace } from './trace.ts';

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

export function ofReceive({ trace }: Sources, { execution, until }: Asked<'value'>, channel: Expr, path: Path): Lead[] {
  const { program } = trace;
  if (program.elementOf(execution.stmt, channel) === 'ApplyMsg' && !isOfRaft(execution.stmt.func)) {
    // A command comes out of the log as a leader has put it in.
    const proposers = program.stmtsIn(packageOf(execution.stmt.func)).filter((stmt) => program.does(stmt, 'propose'));
    const last = isSameField(path[0] ?? '', '.Command') ? lastAnywhere(trace, execution, proposers) : undefined;
    const [command] = last
      ? program.callsIn(last.stmt).filter((call) => program.effectsOfCall(last.stmt, call).includes('propose'))
      : [];
    return last && command?.args[0] ? [askValue(0.6, last, command.args[0], path.slice(1))] : [];
  }
  const sent = trace.lastBefore(until ?? execution, sendsOn(program, execution.stmt, channel));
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

/** The last execution on a node in any of its lives, or else on another node of its group. */
function lastAnywhere(trace: Trace, { step, position }: Moment, stmts: readonly Stmt[]): Execution | undefined {
  const { run } = trace;
  const group = [...run.record.nodes.keys()].filter((node) => groupName(run, node) === groupName(run, step.node));
  const lastOn = (node: number) => {
    const [first] = trace.stepsOf(node);
    const end = node === step.node ? { step, position } : { step: { ...step, node }, position: 0 };
    return first && trace.lastBefore(end, stmts, { since: { step: first, position: 0 } });
  };
  return (
    lastOn(step.node) ??
    group
      .flatMap((node) => lastOn(node) ?? [])
      .sort(byTime)
      .at(-1)
  );
}
