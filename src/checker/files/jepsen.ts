import { ParseError } from 'porcupine-ts';
import { type ClientId, describeValue } from '../history.ts';
import { nameOf } from './edn.ts';
import { refuseForeignEvent } from './foreign-workloads.ts';
import { type JepsenEvent, jepsenEvents, type TextSink } from './jepsen-events.ts';
import { asValue, isPair, isReadStep, isSequence, isTransaction, type Step } from './jepsen-values.ts';

/** A client's operation in a test of Jepsen: an event of type `invoke`, and the one that ended it. */
export interface JepsenOperation extends Omit<JepsenEvent, 'type' | 'process'> {
  process: ClientId;
  /** The key that `jepsen.independent` has put before the value; undefined in a history of one object. */
  key: string | undefined;
  /** The value of the `ok`, or else that of the invocation. */
  value: unknown;
  /** Place of the invocation in the history. */
  callAt: number;
  /** Place of the `ok`; undefined after an `info`, since the operation may still take effect. */
  returnAt: number | undefined;
  /** Did it end with `fail`? Then it had no effect. */
  aborted: boolean;
}

export type JepsenHistory = readonly JepsenOperation[];

/** Operations whose value may be a pair although it has no key. */
const TAKE_PAIRS = ['write', 'add', 'enqueue'];

/** Operations whose value is all input, so that the completion repeats it. */
const ECHOED_OPERATIONS = new Set(['write', 'cas', 'add', 'broadcast', 'enqueue', 'transfer']);

type Event = Pick<JepsenEvent, 'f' | 'value'>;

/** Reads the clients' operations from any text that Jepsen writes, piece by piece. */
export class JepsenParser {
  readonly #events: TextSink;
  readonly #operations: JepsenOperation[] = [];
  /** The operations that have no completion yet. Without processes, each name of an operation stands for one. */
  readonly #open = new Map<ClientId, JepsenOperation>();
  /** The completions before the first invocation. */
  readonly #uncalled: JepsenEvent[] = [];
  #at = 0;
  #mayHaveKeys = true;
  #needsKeys = false;
  #hasBareRead = false;

  /** @param start the beginning of the text, which tells its form. */
  constructor(start: string) {
    this.#events = jepsenEvents(start, (event) => {
      refuseForeignEvent(event);
      // Places are line numbers as long as no line has several events.
      this.#at = Math.max(this.#at + 1, event.line);
      if (event.type === 'invoke') this.#onInvocation(event);
      else if (this.#operations.length === 0) this.#uncalled.push(event);
      else this.#onCompletion(event);
    });
  }

  /** @throws ParseError with the line and what was expected there. */
  push(chunk: string): void {
    this.#events.push(chunk);
  }

  end(): JepsenOperation[] {
    this.#events.end();
    const operations = this.#operations;
    if (operations.length === 0) return withoutCalls(this.#uncalled);
    const hasKeys = this.#hasBareRead ? readsHaveKeys(operations) : this.#needsKeys && !isOneSet(operations);
    if (this.#mayHaveKeys && hasKeys) for (const operation of operations) takeKey(operation);
    return operations;
  }

  #onInvocation(event: JepsenEvent): void {
    for (const early of this.#uncalled.splice(0)) this.#onCompletion(early);
    const { line, process = 0, f, value, isFinal } = event;
    const open = this.#open.get(event.process ?? f);
    if (open !== undefined) throw mismatch(open, event);
    if (f === 'read' && value === null) this.#hasBareRead = true;
    else {
      this.#mayHaveKeys &&= isPair(value) && !isTransaction(value) && (f !== 'cas' || isPair(value[1]));
      this.#needsKeys ||= !TAKE_PAIRS.includes(f);
    }
    const operation = {
      line,
      process,
      f,
      key: undefined,
      value,
      callAt: this.#at,
      returnAt: undefined,
      aborted: false,
      isFinal,
    };
    this.#open.set(event.process ?? f, operation);
    this.#operations.push(operation);
  }

  #onCompletion(event: JepsenEvent): void {
    const { type, line, process, f, value } = event;
    const called = this.#open.get(process ?? f);
    if (called === undefined) {
      if (type === 'info') return;
      throw new ParseError(line, `an :invoke of process ${process ?? 0} first`, `:${type}`);
    }
    if (!isAnswer(called, event)) throw mismatch(called, event);
    this.#open.delete(process ?? f);
    called.aborted = type === 'fail';
    if (type !== 'ok') return;
    called.returnAt = this.#at;
    called.isFinal ||= event.isFinal;
    if (value !== null || f === 'read' || f === 'dequeue') called.value = value;
  }
}

function mismatch(called: JepsenOperation, { line, type, f, value }: JepsenEvent): ParseError {
  const told = (what: unknown) =>
    describeValue(what).replaceAll('"', '').replaceAll(',', ' ').replaceAll('null', 'nil');
  const invocation = `line ${called.line}, :invoke :${called.f} ${told(called.value)}`;
  return new ParseError(line, `the completion of ${invocation}`, `:${type} :${f} ${told(value)}`);
}

/** Elle also takes completions alone. An operation may then have begun at any time after the last one of its process. */
function withoutCalls(events: readonly JepsenEvent[]): JepsenOperation[] {
  const freeAt = new Map<ClientId, number>();
  return events.map(({ type, line, process = 0, f, value, isFinal }, at) => {
    const callAt = freeAt.get(process) ?? 0;
    freeAt.set(process, at + 1);
    const returnAt = type === 'ok' ? at : undefined;
    return { line, process, f, key: undefined, value, callAt, returnAt, aborted: type === 'fail', isFinal };
  });
}

/** The values that were read, if the history is one of sets. */
function readsOfSets(history: JepsenHistory): unknown[] {
  if (!history.some(({ f }) => f === 'add')) return [];
  return history.flatMap(({ f, returnAt, value }) => (f === 'read' && returnAt !== undefined ? [value] : []));
}

/** True for sets whose reads are called without a key, and return `[k #{…}]`. */
function readsHaveKeys(history: JepsenHistory): boolean {
  const reads = readsOfSets(history);
  return (
    reads.length > 0 && reads.every((value) => isPair(value) && Array.isArray(value[1]) && !Array.isArray(value[0]))
  );
}

/** True for a set whose reads return no keys. Jepsen's checkers then take each `[k v]` for an element. */
function isOneSet(history: JepsenHistory): boolean {
  const reads = readsOfSets(history);
  return reads.length > 0 && reads.every((value) => Array.isArray(value) && !isPair(value));
}

/** Splits `[k v]`, as `jepsen.independent` makes it. */
function takeKey(operation: JepsenOperation): void {
  const { value, line, returnAt } = operation;
  if (value === null && returnAt === undefined) return;
  if (!isPair(value)) throw new ParseError(line, '[key value], as the invocations have it', JSON.stringify(value));
  operation.key = String(nameOf(asValue(value[0])));
  operation.value = value[1];
}

/** True if a completion may belong to an invocation: it has the same operation, keys and written values. */
function isAnswer(invocation: Event, { type, f, value }: JepsenEvent): boolean {
  const asked = invocation.value;
  if (f !== invocation.f) return false;
  if (type !== 'ok' && isRemark(asked, value)) return true;
  const hasLostKey = f === 'read' && isPair(asked) && asked[1] === null && !Array.isArray(value);
  return !hasLostKey && fits(f, asked, value);
}

/** A failure may have a remark in place of its value, such as `:timed-out`. Its key may stand before that. */
function isRemark(asked: unknown, value: unknown): boolean {
  if (isPair(asked) && isPair(value) && asked[0] === value[0]) return isRemark(asked[1], value[1]);
  if (value === null || typeof value === 'string') return true;
  return typeof value !== typeof asked || Array.isArray(value) !== Array.isArray(asked);
}

function fits(f: string, asked: unknown, value: unknown): boolean {
  if (asked === null) return true;
  if (isTransaction(asked) && (f === 'txn' || asked.length > 0)) {
    return isTransaction(value) && value.length === asked.length && asked.every((step, at) => isSame(step, value[at]!));
  }
  if (ECHOED_OPERATIONS.has(f) && !(isPair(asked) && hasSteps(asked[1]))) {
    return value === null || asValue(value) === asValue(asked);
  }
  // The rest has a key in front, or nothing to compare.
  if (!isPair(asked) || !isPair(value) || (asked[1] !== null && !hasSteps(asked[1]))) return true;
  return asValue(value[0]) === asValue(asked[0]) && fits(f, asked[1], value[1]);
}

function hasSteps(value: unknown): boolean {
  return isSequence(value) && value.length > 0 && isTransaction(value);
}

function isSame(asked: Step, step: Step): boolean {
  if (step[0] !== asked[0] || asValue(step[1]) !== asValue(asked[1])) return false;
  return isReadStep(asked) || asValue(step[2]) === asValue(asked[2]);
}
