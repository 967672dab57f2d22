import { suggest } from '../../base/suggest.ts';
import { endlessLoop, Mistake } from '../mistake.ts';
import { type OurValue, SCRIPT_NAME, type TheirValue, type ToScenario, type VerbRequest } from '../protocol.ts';
import type { Awaits } from './awaits.ts';

/** The values that a lab gives to its nodes and its model may be nested. */
const DEPTH_MAX = 20;
/** The most requests without a wait. They take much longer than the turns of a loop. */
const REQUESTS_MAX = 100_000;

const { parse, stringify } = JSON;

/** The scenario's end of the bridge. It rebuilds the simulator's objects in this realm, with functions that send requests. */
export class Stubs {
  nowMs = 0;
  #requests = 0;
  readonly #send: (text: string) => string;
  readonly #awaits: Awaits;
  readonly #stubs: unknown[] = [];
  readonly #lists: unknown[][] = [];
  readonly #ids = new Map<unknown, number>();
  readonly #own: unknown[] = [];

  constructor(send: (text: string) => string, awaits: Awaits) {
    this.#send = send;
    this.#awaits = awaits;
  }

  /** @param line that of the request which the text answers. */
  receive(text: string, line?: number): { kind: ToScenario['kind']; values: unknown[] } {
    const { kind, values, nowMs, added } = parse(text) as ToScenario;
    this.nowMs = nowMs;
    if (['settle', 'ask', 'evaluate', 'judge', 'check'].includes(kind)) this.#requests = 0;
    const decoded = values.map((value) => this.#decode(value, line));
    for (const [list, item] of added) this.#lists[list]?.push(this.#decode(item));
    return { kind, values: decoded };
  }

  encode(value: unknown, outer: readonly unknown[] = []): TheirValue {
    if (value === undefined) return { kind: 'undefined' };
    if (value === null || typeof value === 'string' || typeof value === 'boolean') return value;
    if (typeof value === 'bigint') return { kind: 'bigint', digits: String(value) };
    if (typeof value === 'number' && Number.isFinite(value)) {
      this.#awaits.studentValues.integers.onSend(value);
      return value;
    }
    const stub = this.#ids.get(value);
    if (value instanceof Promise) return { kind: 'promise', id: this.#own.push(value) - 1, call: stub };
    if (stub !== undefined && typeof value === 'object' && !Array.isArray(value)) return { kind: 'returned', id: stub };
    const id = this.#own.push(value) - 1;
    if (typeof value === 'function') return { kind: 'function', id };
    if (typeof value !== 'object') return { kind: 'opaque', id, text: String(value) };
    const inner = (each: unknown): TheirValue => this.encode(each, [...outer, value]);
    const isOpened = outer.length < DEPTH_MAX && !outer.includes(value);
    if (isOpened && Array.isArray(value)) return { kind: 'array', id, items: Array.from(value, inner) };
    if (isOpened && value.constructor === Object)
      return { kind: 'object', id, fields: Object.entries(value).map(([key, each]) => [key, inner(each)]) };
    return { kind: 'opaque', id, text: `[${value.constructor?.name ?? 'Object'}]` };
  }

  #decode(value: OurValue, line?: number): unknown {
    if (typeof value !== 'object' || value === null) return value;
    switch (value.kind) {
      case 'undefined':
        return undefined;
      case 'json':
        return value.isOfMessage
          ? parse(value.text, (_, part) => unchangeable(part))
          : this.#awaits.studentValues.integers.parse(value.text);
      case 'result':
        return this.#awaits.studentValues.result(value.returned);
      case 'known':
        return this.#stubs[value.id];
      case 'returned':
        return this.#own[value.id];
      case 'array': {
        const items = value.items.map((item) => this.#decode(item));
        return value.isFrozen ? Object.freeze(items) : items;
      }
      case 'list':
        this.#lists[value.id] = [];
        return this.#keep(value.id, this.#lists[value.id]);
      case 'call':
        return this.#keep(value.id, this.#awaits.newCall(value.verb, line));
      case 'function':
        return this.#keep(value.id, (...args: unknown[]) =>
          this.#request(value.id, args, value.needsLine ? this.#awaits.lineOf(new Error()) : undefined),
        );
      case 'object': {
        const target: Record<string, unknown> = {};
        for (const [key, field, isGetter] of value.fields) {
          const decoded = this.#decode(field);
          if (isGetter) Object.defineProperty(target, key, { get: decoded as () => unknown, enumerable: true });
          else target[key] = decoded;
        }
        return this.#keep(value.id, strict(value.noun, target, value.isOfMessage ? REFUSES_CHANGES : {}));
      }
    }
  }

  #keep(id: number, stub: unknown): unknown {
    this.#stubs[id] = stub;
    this.#ids.set(stub, id);
    return stub;
  }

  #request(id: number, args: readonly unknown[], line: number | undefined): unknown {
    // The complaint about the loop is a request, too.
    if (++this.#requests % REQUESTS_MAX === 0) throw endlessLoop(REQUESTS_MAX, 'calls');
    const request = stringify({ id, args: args.map((each) => this.encode(each)), line } satisfies VerbRequest);
    let answer: string;
    try {
      answer = this.#send(request);
    } catch {
      // The stack has overflowed in the simulator's realm, to which that error would lead.
      throw new Mistake('its calls are nested too deeply');
    }
    const { kind, values } = this.receive(answer, line);
    if (kind === 'mistake') throw new Mistake(String(values[0]), String(values[1]));
    return values[0];
  }
}

function refuseChange(): never {
  throw new Mistake(
    'it changes a message, but the receiver would get the original',
    'a test can drop and hold messages, but not edit them; to sort a list, use toSorted()',
  );
}

const REFUSES_CHANGES: ProxyHandler<object> = {
  set: refuseChange,
  deleteProperty: refuseChange,
  defineProperty: refuseChange,
};

function unchangeable(value: unknown): unknown {
  return typeof value === 'object' && value !== null ? new Proxy(value, REFUSES_CHANGES) : value;
}

/** Makes a misspelled property an error. As `undefined`, it could fail an assertion, and so the solution. */
export function strict(noun: string, target: Record<string, unknown>, traps: ProxyHandler<object>): object {
  if ('name' in target) {
    const shown = { value: () => noun };
    Object.defineProperties(target, { toString: shown, [Symbol.for('nodejs.util.inspect.custom')]: shown });
  }
  return new Proxy(target, {
    ...traps,
    get: (_, key) => {
      if (typeof key === 'symbol' || key in target || key === 'then') return Reflect.get(target, key);
      const mistake = new Mistake(`${noun} has no '${key}'`, suggest(key, Object.keys(target)));
      // Libraries probe for properties such as `toJSON`.
      if (mistake.stack?.split('\n')[2]?.includes(`${SCRIPT_NAME}:`)) throw mistake;
      return undefined;
    },
  });
}
