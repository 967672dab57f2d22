import { define } from '../../harness/realm/define.ts';
import { Mistake } from '../mistake.ts';
import { type Complaint, SCRIPT_NAME, USE } from '../protocol.ts';
import { assertionDetails, impossibleComparison, isAssertion, showValue } from './assertions.ts';
import { StudentValues } from './student-values.ts';

const FRAME = new RegExp(`${SCRIPT_NAME}:(\\d+)`, 'g');
const REPORTED_USE = new RegExp(String.raw`\(${USE}(?:\(\.\.\.\))? , (.*?)\)(?= is not|' as it is)`);
const SEARCHES = ['every', 'filter', 'find', 'findIndex', 'findLast', 'findLastIndex', 'some'] as const;

const LARGE_INTEGERS =
  'a node has returned an integer above 2^53, which a test gets as a BigInt: only compare it, or demand smaller integers in the instructions';

/** The promise of a verb. It notices whether the scenario awaits it, and never rejects: a failure ends the run instead. */
export class Call<Result = unknown> extends Promise<Result> {
  verb = '';
  line: number | undefined;
  /** The number of calls that had returned when this one was made. */
  returnsBefore = 0;
  isAwaited = false;
  settle: (result: Result) => void = () => {};

  static override get [Symbol.species](): PromiseConstructor {
    return Promise;
  }

  // biome-ignore lint/suspicious/noThenProperty: `await` calls this method of a subclass.
  override then<Value = Result, Caught = never>(
    onValue?: ((value: Result) => Value | PromiseLike<Value>) | null,
    onError?: ((reason: unknown) => Caught | PromiseLike<Caught>) | null,
  ): Promise<Value | Caught> {
    this.isAwaited = true;
    return super.then(onValue, onError);
  }
}

/** Follows a scenario's promises, to tell a failed assertion from a forgotten `await`. */
export class Awaits {
  sourceLines: readonly number[] = [];
  isOfLab = false;
  readonly studentValues = new StudentValues();
  readonly #calls: Call[] = [];
  /** The calls of the scenario's own async functions that are still running, and that nothing can await. */
  readonly #floating = new Set<Error>();
  #returns = 0;
  /** The first use of a promise in place of its value. Whatever the scenario has concluded since is in doubt. */
  #misuse: Complaint | undefined;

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

  /** Notes a promise that is taken for true or false. A verb is named by a complaint of its own. */
  asCondition(result: unknown): unknown {
    if (result instanceof Promise && !(result instanceof Call))
      this.#noteMisuse('a promise is used as a condition, and is always true', 'add `await` before the call');
    return result;
  }

  #noteMisuse(message: string, hint: string): void {
    this.#misuse ??= { message, hint, line: this.lineOf(new Error()) };
  }

  /** Makes this realm note a promise that is used as a number, and an async function that is used as a predicate. */
  watchPromises(): void {
    const note = this.#noteMisuse.bind(this);
    define(Promise.prototype, 'valueOf', function (this: unknown): unknown {
      // A verb is named by a complaint of its own.
      if (!(this instanceof Call)) note('a promise is used in place of its value', 'add `await` before the call');
      return this;
    });
    for (const name of SEARCHES) {
      const search: (...args: never[]) => unknown = Array.prototype[name];
      define(Array.prototype, name, function (this: unknown, predicate: unknown, self: unknown): unknown {
        if (typeof predicate !== 'function') return Reflect.apply(search, this, [predicate]);
        const watched = (...args: unknown[]): unknown => {
          const answer: unknown = Reflect.apply(predicate, self, args);
          if (answer instanceof Promise && answer !== args[0])
            note(
              `${name}() does not await its function, and takes every promise for true`,
              'get the values first, with `await Promise.all(…)`',
            );
          return answer;
        };
        return Reflect.apply(search, this, [watched]);
      });
    }
  }

  /** A forgotten `await` that may have kept the condition of an `until` false. */
  complaintDuring(until: Call): Complaint | undefined {
    const loose = this.#calls.slice(this.#calls.indexOf(until) + 1).find(({ isAwaited }) => !isAwaited);
    return this.#misuse ?? (loose && unawaited(loose));
  }

  get callCount(): number {
    return this.#calls.length;
  }

  /** @param callsBefore those that were made before the function began. */
  complaintAtEnd(callsBefore: number): Complaint | undefined {
    const loose = this.#calls.slice(callsBefore).find(({ isAwaited }) => !isAwaited);
    return loose && unawaited(loose);
  }

  /** @param isOutsideOfBody true for the code of an invariant or a model, which has no part in the scenario's waits. */
  complaintAbout(thrown: unknown, { isOutsideOfBody = false } = {}): Complaint {
    const line = this.lineOf(thrown);
    if (thrown instanceof Mistake) return { message: thrown.message, hint: thrown.hint, line };
    if (!(thrown instanceof Error)) return { message: `it threw ${showValue(thrown)}`, hint: '', line };
    const { integers, culprit } = this.studentValues;
    if (!isAssertion(thrown)) {
      const message = `${thrown.name}: ${asWritten(thrown.message)}`;
      const isOfType = thrown instanceof TypeError && !this.#misuse;
      if (isOfType && integers.isOn && /bigint/i.test(message) && !this.studentValues.fields.mistyped)
        return { message, hint: LARGE_INTEGERS, line };
      return { message, hint: '', line, badValue: isOfType ? culprit : undefined };
    }
    if (integers.isTakenForNumber)
      return {
        message: 'an assertion fails, and may have taken a large integer for a number',
        hint: LARGE_INTEGERS,
        line,
      };
    if (this.#misuse) return this.#misuse;
    const [floating] = isOutsideOfBody ? [] : this.#floating;
    if (floating !== undefined) {
      return {
        message: 'an assertion fails while this call, which is not awaited, is still running',
        hint: 'add `await`, and use `for … of` instead of forEach(); for work in the background, await its promise later',
        line: this.lineOf(floating),
      };
    }
    const loose = this.#calls.findLast(({ isAwaited }) => !isAwaited && !isOutsideOfBody);
    if (loose && (loose.returnsBefore === this.#returns || [thrown.actual, thrown.expected].includes(loose)))
      return unawaited(loose);
    const mistake = impossibleComparison(thrown, !this.isOfLab);
    if (mistake) return { message: mistake.message, hint: mistake.hint, line };
    const hint =
      loose?.line && `the ${loose.verb}() in line ${this.sourceLines[loose.line - 1]} has not been awaited yet`;
    return { ...assertionDetails(thrown), hint: hint || '', line };
  }
}

/** V8 quotes a value that is iterated or destructured together with the call that `instrument` has put before it. */
function asWritten(message: string): string {
  return String(message).replace(REPORTED_USE, '$1');
}

function unawaited({ verb, line }: Call): Complaint {
  const hint = 'add `await` before the call; if it may block, keep its promise, and await that later';
  return { message: `${verb}() is not awaited`, hint, line };
}
