import { inspect } from 'node:util';
import { HarnessBug } from '../../base/assert.ts';
import { Mistake } from '../mistake.ts';
import type {
  FromStudent,
  OpenRealm,
  Operation,
  OurValue,
  Realm,
  TheirValue,
  ToScenario,
  VerbRequest,
} from '../protocol.ts';

/** Stands for a promise in the scenario's realm. */
export class ScenarioPromise {
  /** Present for the promise of a verb. */
  readonly call: unknown;

  constructor(call: unknown) {
    this.call = call;
  }

  [inspect.custom](): string {
    return 'a promise';
  }
}

/** What the scenario gets for one of our objects. A `list` is an array that goes on growing, and a `call` is a promise. A message cannot be changed. */
type Form =
  | { kind: 'object'; noun: string; isOfMessage?: true }
  | { kind: 'call'; verb: string }
  | { kind: 'json'; text: string; isOfMessage?: true }
  | FromStudent
  | { kind: 'list' | 'needs-line' };

interface BridgeOwner {
  nowMs(): number;
  /** The realm is broken, or one of our functions has thrown something other than a mistake. */
  onError(error: unknown): void;
}

export const BROKEN = 'it has broken its connection to labs';

/**
 * The simulator's end of the way to a scenario. Only JSON crosses, because any object of ours would lead back to `process`.
 * The scenario can call the functions that it was given, with any arguments, and nothing else.
 */
export class Bridge {
  /** The line of the script that has made the latest request, if the function needs it. */
  line: number | undefined;
  readonly #owner: BridgeOwner;
  readonly #forms = new WeakMap<object, Form>();
  readonly #sent = new Map<number, object>();
  readonly #references = new WeakMap<object, OurValue>();
  readonly #lists: { id: number; items: readonly unknown[]; sent: number }[] = [];
  #realm: Realm | undefined;

  constructor(owner: BridgeOwner) {
    this.#owner = owner;
  }

  open(openRealm: OpenRealm, code: string): void {
    this.#realm = openRealm(code, {
      answer: (text) => this.#answer(text),
      onBroken: () => this.#owner.onError(new Mistake(BROKEN)),
    });
  }

  /** See {@link Realm.close}. */
  async close(): Promise<string | undefined> {
    const realm = this.#realm;
    this.#realm = undefined;
    return realm?.close();
  }

  /** Says how an object crosses. Only arrays and functions can cross without that. */
  offer<Value extends object>(value: Value, form: Form): Value {
    this.#forms.set(value, form);
    return value;
  }

  /** Runs an operation of the prelude. */
  enter(kind: Operation, ...values: unknown[]): unknown {
    const answer = this.#realm?.enter(this.#message(kind, values));
    return answer === undefined ? undefined : this.#read(() => this.#decode(JSON.parse(answer)));
  }

  #answer(text: string): string {
    const call = this.#read(() => {
      const { id, args, line } = JSON.parse(text) as VerbRequest;
      const verb = this.#sent.get(id);
      if (typeof verb !== 'function') throw new TypeError('no function');
      this.line = typeof line === 'number' ? line : undefined;
      const values = args.map((each) => this.#decode(each));
      return (): unknown => verb(...values);
    });
    try {
      return this.#message('result', [call?.()]);
    } catch (error) {
      if (error instanceof Mistake) return this.#message('mistake', [error.message, error.hint]);
      this.#owner.onError(error);
      return this.#message('mistake', ['it has ended', '']);
    }
  }

  /** A scenario that has taken over its process can send anything. */
  #read<Result>(parse: () => Result): Result | undefined {
    try {
      return parse();
    } catch {
      this.#owner.onError(new Mistake(BROKEN));
      return undefined;
    }
  }

  #message(kind: ToScenario['kind'], given: readonly unknown[]): string {
    const values = given.map((value) => this.#encode(value));
    const added: ToScenario['added'] = [];
    for (const list of this.#lists)
      while (list.sent < list.items.length) added.push([list.id, this.#encode(list.items[list.sent++])]);
    return JSON.stringify({ kind, values, nowMs: this.#owner.nowMs(), added } satisfies ToScenario);
  }

  #encode(value: unknown): OurValue {
    if (value === undefined) return { kind: 'undefined' };
    if (!(value instanceof Object)) return value as OurValue;
    const reference = this.#references.get(value);
    if (reference !== undefined) return reference;
    const form = this.#forms.get(value);
    if (form?.kind === 'json' || form?.kind === 'result') return form;
    if (form === undefined && Array.isArray(value))
      return { kind: 'array', items: value.map((item) => this.#encode(item)), isFrozen: Object.isFrozen(value) };
    const id = this.#sent.size;
    this.#sent.set(id, value);
    this.#references.set(value, { kind: 'known', id });
    if (typeof value === 'function') return { kind: 'function', id, needsLine: form?.kind === 'needs-line' };
    switch (form?.kind) {
      case 'call':
        return { ...form, id };
      case 'list':
        this.#lists.push({ id, items: value as unknown[], sent: 0 });
        return { kind: 'list', id };
      case 'object': {
        const fields = Object.entries(Object.getOwnPropertyDescriptors(value)).filter(([, each]) => each.enumerable);
        return { ...form, id, fields: fields.map(([key, { get, value }]) => [key, this.#encode(get ?? value), !!get]) };
      }
      default:
        throw new HarnessBug(`a ${value.constructor.name} has not been offered to the scenario`);
    }
  }

  #decode(value: TheirValue): unknown {
    if (typeof value !== 'object' || value === null) return value;
    if (value.kind === 'undefined') return undefined;
    if (value.kind === 'bigint') return BigInt(value.digits);
    if (value.kind === 'returned') return this.#sent.get(value.id);
    const copy = this.#copyOf(value);
    this.#references.set(copy, { kind: 'returned', id: Number(value.id) });
    return copy;
  }

  #copyOf(value: Extract<TheirValue, { id: number }>): object {
    switch (value.kind) {
      case 'array':
        return value.items.map((item) => this.#decode(item));
      case 'object':
        return Object.fromEntries(value.fields.map(([key, field]) => [key, this.#decode(field)]));
      case 'promise':
        return new ScenarioPromise(this.#sent.get(value.call ?? -1));
      case 'opaque':
        return new Opaque(String(value.text));
      default: {
        const callback = (...args: unknown[]): unknown => this.enter('ask', callback, ...args);
        return callback;
      }
    }
  }
}

class Opaque {
  readonly [inspect.custom]: () => string;

  constructor(text: string) {
    this[inspect.custom] = () => text;
  }
}
