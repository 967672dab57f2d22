import type { RecordedMessage } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { Call, Expr, Stmt } from '../source/syntax.ts';
import type { Asked, Lead } from './question.ts';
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
    return expr ? [[1, { kind: 'value', execution, expr, path }]] : [];
  }
  if (!isGo)
    return [
      [
        1,
        {
          kind: 'value',
          execution,
          expr: stmt.values[0] ?? nameIn(stmt, ''),
          path,
          until: endOf(trace.run.step(message.replied) ?? execution.step),
        },
      ],
      [0.8, { kind: 'reach', execution, isLocal: true }],
    ];
  const end = { ...execution, ...trace.endOfTurn(execution) };
  return [
    [1, { kind: 'value', execution: end, expr: nameIn(stmt, stmt.func.params[1] ?? ''), path }],
    [0.6, { kind: 'reach', execution, isLocal: true }],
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
  const calls = trace.executionsIn(step).filter(({ stmt }) => trace.program.effectsOf(stmt).includes('send'));
  const place = step.sends.findIndex(
    (each) =>
      trace.run.record.messages[each]?.args === message.args && trace.run.record.messages[each]?.to === message.to,
  );
  return calls.at(place - step.sends.length) ?? calls.at(-1);
}

/** The last statement of the handler that has answered a message. */
export function replierOf(trace: Trace, message: RecordedMessage): Execution | undefined {
  const [step, handler] = [trace.run.step(message.replied), handlerOf(trace, message)];
  return (
    step &&
    handler &&
    trace.lastBefore(
      endOf(step),
      handler.stmts.filter(({ kind }) => kind !== 'defer'),
    )
  );
}
