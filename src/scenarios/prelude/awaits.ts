import type { AssertionError } from 'node:assert';
import { library } from '../../harness/nodes/prelude/console.ts';
import { Mistake, ONE_LINE } from '../mistake.ts';
import { type Complaint, SCRIPT_NAME } from '../protocol.ts';
import { Call } from './call.ts';

const FRAME = new RegExp(`${SCRIPT_NAME}:(\\d+)`, 'g');

/** Follows a scenario's promises, to tell a failed assertion from a forgotten `await`. */
export class Awaits {
  sourceLines: readonly number[] = [];
  readonly #calls: Call[] = [];
  /** The calls of the scenario's own async functions that are still running, and that nothing can await. */
  readonly #floating = new Set<Error>();
  #returns = 0;

  /** The innermost line of the script in an error's stack. */
  lineOf(error: unknown): number | undefined {
    const frames = (error instanceof Error ? String(error.stack) : '').matchAll(FRAME);
    return [...frames].map(([, line]) => Number(line)).find((line) => this.sourceLines[line - 1]);
  }

  newCall(verb: string, line: number | undefined): Call {
    let resolve: (result: unknown) => void;
    const call = new Call((given) => {
      resolve = given;
    });
    const settle = (result: unknown): void => {
      this.#returns++;
      resolve(result);
    };
    this.#calls.push(call);
    return Object.assign(call, { verb, line, returnsBefore: this.#returns, settle });
  }

  /** Notes the promises in a result that the scenario does not use. */
  onDiscarded(result: unknown): void {
    for (const promise of [result].flat()) {
      if (!(promise instanceof Promise) || promise instanceof Call) continue;
      const site = new Error();
      this.#floating.add(site);
      void promise.finally(() => this.#floating.delete(site));
    }
  }

  complaintAtEnd(): Complaint | undefined {
    const loose = this.#calls.find(({ isAwaited }) => !isAwaited);
    return loose && unawaited(loose);
  }

  complaintAbout(thrown: unknown): Complaint {
    const line = this.lineOf(thrown);
    if (thrown instanceof Mistake) return { message: thrown.message, hint: thrown.hint, line };
    if (!(thrown instanceof Error)) return { message: `it threw ${showValue(thrown)}`, hint: '', line };
    if (!isAssertion(thrown)) return { message: `${thrown.name}: ${thrown.message}`, hint: '', line };
    const [floating] = this.#floating;
    if (floating !== undefined) {
      return {
        message: 'an assertion fails while this call, which is not awaited, is still running',
        hint: 'add `await`, and use `for … of` instead of forEach(); for work in the background, await its promise later',
        line: this.lineOf(floating),
      };
    }
    const loose = this.#calls.findLast(({ isAwaited }) => !isAwaited);
    if (loose && (loose.returnsBefore === this.#returns || [thrown.actual, thrown.expected].includes(loose)))
      return unawaited(loose);
    const hint =
      loose?.line && `the ${loose.verb}() in line ${this.sourceLines[loose.line - 1]} has not been awaited yet`;
    return { ...assertionDetails(thrown), hint: hint || '', line };
  }
}

function unawaited({ verb, line }: Call): Complaint {
  return { message: `${verb}() is not awaited`, hint: 'add `await` before the call', line };
}

function isAssertion(error: Error): error is AssertionError {
  return 'code' in error && error.code === 'ERR_ASSERTION';
}

/** A generated message has several lines, and repeats the values. */
function assertionDetails(error: AssertionError): Omit<Complaint, 'hint' | 'line'> {
  const { generatedMessage, message, operator, expected, actual } = error;
  const hasValues = operator !== 'fail';
  const negation = /^(not|doesNot|!)/.test(operator) ? 'not ' : '';
  return {
    message: `the scenario’s assertion fails${generatedMessage ? '' : `: ${message.split('\n')[0]}`}`,
    expected: hasValues ? negation + showValue(expected) : '',
    actual: hasValues ? showValue(actual) : '',
  };
}

function showValue(value: unknown): string {
  return value instanceof Promise ? 'a promise' : library().inspect(value, ONE_LINE);
}
