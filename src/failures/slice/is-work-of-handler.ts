import type { RecordedMessage } from '../../testkit/lab-test/observed-run/run-record.ts';
import { handlerOf } from './sources.ts';
import type { Trace } from './trace.ts';

/**
 * Tells whether a write in the step of an RPC's reply is that RPC's doing. One step may run several goroutines, such as the
 * handler and a caller of `Start`. True if the record does not tell the goroutines apart.
 */
export function isWorkOfHandler(trace: Trace, message: RecordedMessage, site: number): boolean {
  const step = trace.run.step(message.replied);
  const executions = step === undefined ? [] : trace.executionsIn(step);
  const [stmt, handler] = [trace.stmtAt(site), handlerOf(trace, message)];
  const write = executions.findLast((each) => each.stmt === stmt);
  const writer = write && trace.goroutineAt(write);
  const handling = executions.find((each) => each.stmt.func === handler);
  const goroutine = handling && trace.goroutineAt(handling);
  if (write === undefined || writer === undefined || goroutine === undefined || writer === goroutine) return true;
  // A handler may hand its request to an event loop, and wait until that has done the work.
  const own = executions.filter((each) => trace.goroutineAt(each) === goroutine);
  const last = own.findLast(({ position }) => position < write.position);
  return last !== undefined && last !== own.at(-1) && trace.program.does(last.stmt, 'wait');
}
