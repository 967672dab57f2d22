import { raisedAt } from '../../testkit/lab-test/user-scenario.ts';
import type { KeyEvent } from '../obligations/key-event.ts';
import type { Question } from '../obligations/question.ts';
import { hasService } from '../record/requests.ts';
import type { Execution, Trace } from '../slice/trace.ts';
import { isOfRaft } from '../source/is-of-raft.ts';

type Judged = Pick<KeyEvent, 'role' | 'isCause'>;

/** Tells whether a lemma or a checker has found fault with a step. In any other step, the failure has only come to light. */
export function isAccused(step: Judged | undefined): boolean {
  return step?.role === 'mistake' || step?.isCause === true;
}

/** Tells whether a report may quote a statement of a failure's decisive step as its guess. */
export function mayBeGuessed(
  trace: Trace,
  execution: Execution,
  question: Question | undefined,
  step: Judged | undefined,
): boolean {
  if (isAccused(step)) return true;
  // A size adds up over the run, a result may get its form anywhere, and an assertion may be about any earlier result.
  if (question?.kind === 'cost' || question?.observation?.kind === 'malformed-result') return false;
  if (question && raisedAt(question)) return false;
  if (execution.step.applies === undefined) return true;
  // The step in which a service executes an entry begins in Raft, which no lemma has accused.
  if (isOfRaft(execution.stmt.func) && hasService(trace.run)) return false;
  // Each entry takes the same way from the log to its client. A line that has served earlier ones alike says nothing about this one.
  return trace.runsBefore(execution) === 0;
}
