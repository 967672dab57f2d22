import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { Execution, Trace } from '../slice/trace.ts';
import type { Answer } from '../store/link.ts';
import { serviceLinesIn } from './service-lines.ts';

/**
 * The statements that a server has run for a request in the step of its reply, with the line of that reply last. A step may answer
 * several requests. Go's goroutines tell them apart, and in TypeScript a function's lines then stand for all its calls.
 */
export function ranForReply(trace: Trace, { name, arrived, replied }: Answer): { ran: Execution[]; isExact: boolean } {
  const step = trace.run.step(replied);
  const arrival = serviceLinesIn(trace, trace.run.step(arrived));
  const reply = serviceLinesIn(trace, step);
  const isOnly = answersIn(trace, step) === 1;
  if (step?.goroutines !== undefined) {
    const isOfHandler = ({ stmt }: Execution) => stmt.func.name === name;
    // A handler's goroutine may begin in a later step than its request.
    const first = arrival.find(isOfHandler) ?? (isOnly ? reply.findLast(isOfHandler) : undefined);
    const goroutine = first && trace.goroutineAt(first);
    return {
      ran: reply.filter((each) => goroutine !== undefined && trace.goroutineAt(each) === goroutine),
      isExact: true,
    };
  }
  // A timer's callback runs for the request that has set it.
  if (arrived === replied || step?.applies === undefined) return { ran: reply, isExact: isOnly };
  const entered = new Set(arrival.map(({ stmt }) => stmt.func));
  const isResumed = (each: Execution) => entered.has(each.stmt.func) && trace.turnAt(each) !== trace.turnAt(reply[0]!);
  return { ran: reply.filter(isResumed), isExact: isOnly };
}

function answersIn({ run }: Trace, { replies = [], returns = [] }: Partial<RecordedStep> = {}): number {
  return replies.filter((place) => run.isClient(run.record.messages[place]?.from ?? -1)).length + returns.length;
}
