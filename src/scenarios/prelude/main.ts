/** Runs inside a scenario's realm, before the script. It has no more rights than the script: the simulator checks all that it sends. */

import { define } from '../../harness/realm/define.ts';
import { Mistake } from '../mistake.ts';
import { CONDITION, DISCARD, type Operation, type Services, TYPE, UNUSED, USE } from '../protocol.ts';
import { Awaits, type Call } from './awaits.ts';
import { type Condition, Conditions } from './conditions.ts';
import { FieldReads } from './field-reads.ts';
import { installGlobals } from './globals.ts';
import { type Evaluated, Invariants } from './invariants.ts';
import { Stubs } from './stubs.ts';

export interface Prelude {
  enter(text: string): unknown;
  onThrown(error: unknown): void;
  promisePrototype: object;
}

const { parse, stringify } = JSON;

const PURE = 'its answer must follow from its arguments; `draw` gets random numbers as its first argument';

const isGenerator = (value: unknown): value is Generator => Object(value)[Symbol.toStringTag] === 'Generator';

/** @param send the only object of the simulator in this realm. The script must never reach it. */
export function createPrelude(send: (text: string) => string, script: () => void): Prelude {
  const awaits = new Awaits();
  const stubs = new Stubs(send, awaits);
  let complain: Services['complain'];
  let hasBegun = false;
  /** Present while a function of a lab's definition runs. It keeps its mistake, so that `catch` cannot hide it. */
  let evaluation: { mistake?: Mistake } | undefined;
  const beforeImpureUse = (what: string): void => {
    if (evaluation === undefined) return;
    evaluation.mistake ??= new Mistake(`a model or an invariant uses ${what}`, PURE);
    throw evaluation.mistake;
  };
  const onThrown = (error: unknown): void => complain(awaits.complaintAbout(error));
  const conditions = new Conditions(onThrown);
  const invariants = new Invariants(awaits.studentValues, evaluate);

  function evaluate<Args extends unknown[]>(code: (...args: Args) => unknown, ...args: Args): Evaluated {
    evaluation = {};
    try {
      const value = code(...args);
      if (evaluation.mistake) throw evaluation.mistake;
      if (value instanceof Promise) throw new Mistake('an invariant or a model waits', 'remove `async`');
      // Only functions can be called from outside.
      return [isGenerator(value) ? (result: unknown) => value.next(result) : value];
    } catch (error) {
      return awaits.complaintAbout(evaluation.mistake ?? error, { isOutsideOfBody: true });
    } finally {
      evaluation = undefined;
    }
  }

  const operations: Record<Operation, (...args: never[]) => unknown> = {
    load(services: Services) {
      complain = services.complain;
      awaits.sourceLines = services.sourceLines;
      const { studentValues } = awaits;
      const watched = services.watchedFields === true || parse(services.watchedFields);
      studentValues.fields = new FieldReads(watched, () => awaits.lineOf(new Error()));
      if (services.hasLargeIntegers) studentValues.integers.install();
      define(globalThis, TYPE, (type: string) => studentValues.integers.onType(type));
      const defineLab: Services['defineLab'] = (definition) => {
        awaits.isOfLab = true;
        return services.defineLab(definition);
      };
      installGlobals(
        { ...services, defineLab },
        { hasBegun: () => hasBegun, nowMs: () => stubs.nowMs, beforeImpureUse },
      );
      define(globalThis, DISCARD, (result: unknown) => hasBegun && awaits.onDiscarded(result));
      define(globalThis, CONDITION, (result: unknown) => awaits.asCondition(result));
      define(globalThis, USE, (value: unknown, name: string) => awaits.studentValues.onUse(value, name));
      define(globalThis, UNUSED, () => awaits.studentValues.onUnusedResult());
      awaits.watchPromises();
      script();
    },
    play(body: (cluster: unknown) => unknown, cluster: unknown, finish: () => void) {
      hasBegun = true;
      const callsBefore = awaits.callCount;
      const onReturn = (): void => {
        const complaint = awaits.complaintAtEnd(callsBefore);
        if (complaint === undefined) finish();
        else complain(complaint);
      };
      Promise.resolve()
        .then(() => body(cluster))
        .then(onReturn, onThrown);
    },
    ask(predicate: (...args: unknown[]) => unknown, ...args: unknown[]) {
      const answer = predicate(...args);
      return answer instanceof Promise ? Promise.resolve(answer) : Boolean(answer);
    },
    evaluate,
    judge: invariants.check.bind(invariants),
    check: (condition: Condition) => conditions.check(condition),
    doubt(condition: Condition, until: Call) {
      const doubt = awaits.complaintDuring(until) ?? conditions.mistakeOf(condition);
      return doubt && [doubt.message, doubt.hint];
    },
    watch(promise: Promise<unknown>, listener: (isTruthy: boolean) => void) {
      promise.then((value) => listener(Boolean(value)), onThrown);
    },
    reads: () => stringify(awaits.studentValues.fields.all),
    settle: (call: Call, result: unknown) => call.settle(result),
  };

  return {
    enter(text) {
      const { kind, values } = stubs.receive(text);
      try {
        return stringify(stubs.encode(operations[kind as Operation](...(values as never[]))));
      } catch (error) {
        onThrown(error);
        return 'false';
      }
    },
    onThrown,
    promisePrototype: Promise.prototype,
  };
}
