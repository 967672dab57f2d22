import type { RecordedMessage } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { Call, Expr, Stmt } from '../source/syntax.ts';
import { type Asked, askValue, askWhyRan, type Lead } from './question.ts';
import { handlerOf, type Sources } from './sources.ts';
import { type Execution, endOf, type Trace } from './trace.ts';

/** Follows a field of a message to the node that has filled it. */
export function whyMessage({ trace }: Sources, { message, side, path }: Asked<'message'>): Lead[] {
  const execution = side === 'request' ? senderOf(trace, message) : replierOf(trace, message);
  if (execution === undefined) return [];
  const { stmt } = execution;
  const isGo = execution.step.goroutines !== undefined;
  if (side === 'request') {
    const expr = sendIn(trace, stmt)?.args.at(isGo ? -2 : -1);
    return expr ? [askValue(1, execution, expr, path)] : [];
  }
  if (!isGo) {
    const until = endOf(trace.run.step(message.replied) ?? execution.step);
    const result = stmt.values[0] ?? nameIn(stmt, '');
    return [askValue(1, execution, result, path, until), askWhyRan(0.8, execution, { isLocal: true })];
  }
  const end = { ...execution, ...trace.endOfTurn(execution) };
  return [
    askValue(1, end, nameIn(stmt, stmt.func.params[1] ?? ''), path),
    askWhyRan(0.6, execution, { isLocal: true }),
  ];
}

export function sendIn({ program }: Trace, stmt: Stmt): Call | undefined {
  return program.callsIn(stmt).find((call) => program.effectsOfCall(stmt, call).includes('send'));
}

function nameIn({ at, line }: Stmt, text: string): Expr {
  return { kind: 'name', text, at, end: at, line };
}

/** The execution that has sent a message: the calls of a step send its messages in order. */
export function senderOf(trace: Trace, message: RecordedMessage): Execution | undefined {
  const step = trace.run.step(message.sent);
  if (step?.sends === undefined) return undefined;
  const calls = trace.executionsIn(step).filter(({ stmt }) => trace.program.does(stmt, 'send'));
  const place = step.sends.findIndex(
    (each) =>
      trace.run.record.messages[each]?.args === message.args && trace.run.record.messages[each]?.to === message.to,
  );
  return calls.at(place - step.sends.length) ?? calls.at(-1);
}

/** The last statement of the handler that has answered a message. */
export function replierOf(trace: Trace, message: RecordedMessage): Execution | undefined {
  const step = trace.run.step(message.replied);
  const stmts = handlerOf(trace, message)?.stmts.filter(({ kind }) => kind !== 'defer') ?? [];
  return step && trace.lastBefore(endOf(step), stmts);
}
