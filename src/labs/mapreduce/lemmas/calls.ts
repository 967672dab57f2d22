import { mistake } from '../../../failures/obligations/key-event.ts';
import { firstOf, type Obligation } from '../../../failures/obligations/obligation.ts';
import type { ParsedCode } from '../../../failures/own-code/parsed-code.ts';
import { field, nameOf, shorten } from '../../../failures/record/describe-step.ts';
import type { Action } from '../../../testkit/lab-test/actions/action.ts';
import type { Declaration } from '../../../testkit/lab-test/actions/jobs.ts';
import type { FailedJob } from './failed-job.ts';

/** Go’s `net/rpc` knows the methods that a worker calls. */
export const callsKnownMethods: Obligation<FailedJob> = ({ run, code }) =>
  firstOf(run.record.messages, (message) => {
    const { value, sent, method } = message;
    const error = run.record.texts[value ?? -1]?.startsWith('{"error":') ? field(run.value(value), 'error') : undefined;
    if (typeof error !== 'string' || !error.startsWith("rpc: can't find")) return undefined;
    const declared = code && declarationOf(code, nameOf(message));
    const what: Action = { kind: 'calls-unknown-method', method, error: shorten(error, 80), declared };
    return [{ ...mistake(run, sent, what, 'mapreduce.job-completion/rpc-name'), effect: 'send' }];
  });

/** A method that nobody can call has no statements, so it is looked for in the source. */
function declarationOf({ program }: ParsedCode, name: string): Declaration | undefined {
  const method = program.funcs.find((each) => each.receiver && each.name.toLowerCase() === name.toLowerCase());
  return method && { file: method.file, line: method.firstLine, name: method.name, params: method.params };
}
