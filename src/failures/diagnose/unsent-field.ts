import type { CodeOfRun } from '../own-code/code-of-run.ts';
import { exactly } from '../own-code/effects.ts';
import type { Statement } from '../own-code/own-code.ts';
import { namesReadIn } from '../own-code/syntax.ts';
import { nameOf } from '../record/describe-step.ts';
import type { RecordedRun } from '../record/recorded-run.ts';
import type { KeyEvent } from './key-event.ts';
import { cause, firstOf, type ToldFailure } from './mistakes/detector.ts';

/**
 * The first step that gets a message and reads a field whose value gob has left out of an RPC. Undefined if there is none: a
 * sender may keep something for itself in such a field.
 */
export function readOfUnsent(
  run: RecordedRun,
  { unsentField }: ToldFailure,
  code: CodeOfRun | undefined,
): KeyEvent | undefined {
  if (unsentField === undefined || code === undefined) return undefined;
  // The server may have a field of the same name.
  const reads = (statement: Statement) =>
    namesReadIn(code.wholeTextOf(statement)).some(
      ({ base, fields }) => fields.includes(unsentField) && base !== code.receiverOf(statement),
    );
  const readers = new Set(code.code.statements.filter(reads));
  return firstOf(run.record.steps, (step) => {
    const message = run.messageOf(step);
    const read = message && code.ranIn(step).find(({ statement }) => readers.has(statement));
    if (message === undefined || read === undefined) return undefined;
    const gets = `gets ${step.told === 'rpc' ? '' : 'the reply to '}${nameOf(message)}`;
    const what = `${gets}, and reads the unexported field ${unsentField}, which RPCs do not send`;
    return { ...cause(run, step.event, what, { effect: exactly(code.textOf(read.statement)) }), isMain: true };
  });
}
