import type { ParsedCode } from '../own-code/parsed-code.ts';
import { nameOf } from '../record/describe-step.ts';
import type { RecordedRun } from '../record/recorded-run.ts';
import type { KeyEvent } from './key-event.ts';
import { cause, firstOf, type ToldFailure } from './obligation.ts';

/**
 * The first step that gets a message and reads a field whose value gob has left out of an RPC. Undefined if there is none: a
 * sender may keep something for itself in such a field.
 */
export function readOfUnsent(
  run: RecordedRun,
  { unsentField }: ToldFailure,
  code: ParsedCode | undefined,
): KeyEvent | undefined {
  if (unsentField === undefined || code === undefined) return undefined;
  const readers = code.readersOf(unsentField);
  return firstOf(run.record.steps, (step) => {
    const message = run.messageOf(step);
    const read = message && code.ranIn(step).find(({ statement }) => readers.includes(statement));
    if (message === undefined || read === undefined) return undefined;
    const gets = `gets ${step.told === 'rpc' ? '' : 'the reply to '}${nameOf(message)}`;
    const what = `${gets}, and reads the unexported field ${unsentField}, which RPCs do not send`;
    return { ...cause(run, step.event, what, { site: code.siteOf(read.statement) }), isMain: true };
  });
}
