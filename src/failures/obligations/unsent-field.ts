import type { Action } from '../../testkit/lab-test/actions/action.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { nameOf } from '../record/describe-step.ts';
import { SlicedRun } from '../slice/sliced-run.ts';
import { valueGiven } from '../slice/sources.ts';
import { endOf } from '../slice/trace.ts';
import { isPrint } from '../source/is-print.ts';
import type { Program } from '../source/program.ts';
import { inputsOf, partsOf, type Stmt } from '../source/syntax.ts';
import type { KeyEvent } from './key-event.ts';
import { mistake } from './key-event.ts';
import { firstOf } from './obligation.ts';
import type { Question } from './question.ts';

/**
 * The first step that gets a message and uses a field whose value gob has left out of an RPC. It is only a guess at the cause.
 * Undefined if there is none: a sender may keep something for itself in such a field, and a receiver may only print or keep it.
 */
export function useOfUnsent(run: RecordedRun, { unsentField }: Question): KeyEvent | undefined {
  if (unsentField === undefined || !(run instanceof SlicedRun)) return undefined;
  const { trace } = run.sources;
  const { code, program } = trace;
  const setters = program.stmts.filter((stmt) => valueGiven(stmt, unsentField));
  const users = code.readersOf(unsentField).filter((each) => !isDeadEnd(program, code.stmtOf(each)));
  return firstOf(run.record.steps, (step) => {
    const message = run.messageOf(step);
    const use = message && code.ranIn(step).find(({ statement }) => users.includes(statement));
    if (message === undefined || use === undefined) return undefined;
    // If the sender has never set the field, the receiver reads a value of its own.
    const sent = run.step(run.causeOf(step));
    if (setters.length > 0 && !setters.some((stmt) => sent && trace.lastRun(endOf(sent), stmt))) return undefined;
    const what: Action = {
      kind: 'reads-unsent-field',
      rpc: nameOf(message),
      isReply: step.told !== 'rpc',
      field: unsentField,
    };
    return { ...mistake(run, step.event, what, 'export-fields'), site: code.siteOf(use.statement) };
  });
}

/** Tells whether a statement only prints a value, or stores it in a field of its receiver that nothing but prints read. */
function isDeadEnd(program: Program, stmt: Stmt | undefined): boolean {
  if (stmt === undefined || isPrint(stmt)) return true;
  const isRead = (name: string) =>
    program.stmts.some(
      (other) =>
        other !== stmt &&
        !isPrint(other) &&
        inputsOf(other)
          .flatMap(partsOf)
          .some((each) => each.kind === 'field' && each.name === name),
    );
  const isKept = ({ target }: Stmt['assignments'][number]) =>
    target.kind === 'field' && target.of.text === stmt.func.receiver?.name && !isRead(target.name);
  return stmt.assignments.length > 0 && stmt.assignments.every(isKept);
}
