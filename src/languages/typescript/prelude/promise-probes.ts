import type { Await, Misuse, PromiseNote } from '../../../harness/nodes/variables/promise-note.ts';
import { withoutHostFrames } from '../../../harness/realm/stack.ts';
import { USE, type Use } from '../variables/value-uses.ts';
import type { Probes } from './probes.ts';

/** One call of an async function. */
interface Frame {
  id: number;
  caller?: number;
  wait?: Await | undefined;
  /** The wait for the promise that the function has returned. */
  returned?: Await | undefined;
}

/** The way of a promise through the student's code. */
interface Origin {
  id: number;
  sites: number[];
  /** The constant that has got it straight from a call. */
  name?: string | undefined;
}

const { stringify } = JSON;
const { then } = Promise.prototype;

const SITES_MAX = 4;
const MISUSES_MAX = 20;
/** JSON and the console read these of any object. */
const HARMLESS_KEYS = ['toJSON', 'inspect', 'href'];
const PROGRAMMING_ERRORS = ['TypeError', 'RangeError', 'ReferenceError', 'SyntaxError', 'AssertionError'];
/** The stack of such an error shows where a signal was aborted, which is no mistake. */
const ABORT_ERRORS = ['AbortError', 'TimeoutError'];

/**
 * Follows the promises of an instrumented bundle. Between steps, an async function that has not ended is at its latest `await`.
 * So these promises need no `then`, which would hide an unhandled rejection.
 */
export class PromiseProbes {
  /** A probe gets this number from before its expression was evaluated, and so knows what the expression has begun. */
  nextId = 0;
  readonly #statements: Pick<Probes, 'latestSite' | 'lines'>;
  readonly #origins = new WeakMap<object, Origin>();
  readonly #told = new Set<string>();
  /** The id of the latest async call or RPC. */
  #latestCall = -1;
  /** The remaining fields are about the current step. */
  #firstId = 0;
  #withoutCaller: Frame[] = [];
  #begun = new Map<Await, Frame>();
  #ended: number[] = [];
  #misuses: Misuse[] = [];
  #passed = new Map<unknown, NonNullable<PromiseNote['rejection']>>();
  #rejection: PromiseNote['rejection'];

  constructor(statements: Pick<Probes, 'latestSite' | 'lines'>) {
    this.#statements = statements;
    // Only the properties that a promise lacks are looked up here.
    const get = (target: object, key: string | symbol, promise: object) => {
      if (!(key in target) && promise instanceof Promise) this.#onRead(promise, key);
      return Reflect.get(target, key, promise);
    };
    Object.setPrototypeOf(Promise.prototype, new Proxy({}, { get }));
  }

  /** An async function or an RPC begins. */
  enter(): Frame {
    const frame = { id: this.nextId++ };
    this.#latestCall = frame.id;
    this.#withoutCaller.push(frame);
    return frame;
  }

  waits(frame: Frame, site: number, firstId: number, value: unknown): unknown {
    this.#begin(frame, { id: this.nextId++, sites: [site] }, firstId);
    return value;
  }

  /** An async function that returns a promise waits for it. It also handles that promise, so this `then` hides nothing. */
  returns(frame: Frame, site: number, firstId: number, value: unknown): unknown {
    if (!(value instanceof Promise) || value.constructor !== Promise) return value;
    this.waits(frame, site, firstId, value);
    const { wait } = frame;
    frame.returned = wait;
    const end = () => frame.wait === wait && this.runs(frame);
    then.call(value, end, end);
    return value;
  }

  leave(frame: Frame): void {
    if (frame.wait !== frame.returned) this.runs(frame);
  }

  /** The function goes on. */
  runs(frame: Frame, value?: unknown): unknown {
    if (frame.wait !== undefined && !this.#begun.delete(frame.wait)) this.#ended.push(frame.wait.id);
    frame.wait = undefined;
    return value;
  }

  throws({ wait }: Frame, error: unknown): unknown {
    const { latestSite, lines } = this.#statements;
    const passed = this.#passed.get(error) ?? { sites: [], isThrown: wait === undefined, entries: lines.length };
    this.#passed.set(error, { ...passed, sites: [...passed.sites, ...(wait?.sites ?? [latestSite])] });
    return error;
  }

  /** Takes the result of a call, or a value that is returned. */
  gives(site: number, use: Use, firstId: number, value: unknown): unknown {
    if (use === USE.dropped) this.#takeFrames(firstId);
    if (!(value instanceof Promise)) return value;
    const origin = this.#origins.get(value) ?? { id: this.nextId++, sites: [] };
    this.#origins.set(value, origin);
    if (origin.id < firstId) return value;
    if (!origin.sites.includes(site)) origin.sites = [...origin.sites, site].slice(-SITES_MAX);
    // A promise that was looked up or passed on may well be tested for its presence.
    if (this.#latestCall < firstId || origin.sites.length > 1) return value;
    origin.name = typeof use === 'string' ? use : undefined;
    if (use === USE.tested) this.misused(value, 'is tested like a value');
    return value;
  }

  /** A variable is tested for truth, or compared with a literal. */
  tests(name: string, value: unknown): unknown {
    const origin = value instanceof Promise ? this.#origins.get(value) : undefined;
    if (origin?.name === name && origin.id >= this.#firstId) this.misused(value as object, 'is tested like a value');
    return value;
  }

  /** The step's call or RPC has returned a promise. Returns the function to call when that is settled. */
  answers(task: Await['task'], promise: object): () => void {
    const frame = { id: this.nextId++ };
    this.#begin(frame, { id: frame.id, sites: this.#origins.get(promise)?.sites ?? [], task }, 0);
    return () => this.runs(frame);
  }

  rejects(error: unknown, promise: object): void {
    const { sites = [], isThrown = false, entries } = this.#passed.get(error) ?? {};
    const name = error instanceof Error ? error.name : '';
    this.#rejection ??= {
      sites: [...sites.slice(0, 1), ...(this.#origins.get(promise)?.sites ?? sites).slice(-1)],
      isThrown: PROGRAMMING_ERRORS.includes(name) || (isThrown && !ABORT_ERRORS.includes(name)),
      entries: isThrown ? entries : undefined,
    };
  }

  /** @param how the words after "a promise". */
  misused(promise: object, how: string, stack = ''): void {
    const site = this.#origins.get(promise)?.sites.at(-1);
    this.note({ kind: 'promise', text: `a promise ${how}`, site, stack });
  }

  note(misuse: Misuse): void {
    if (this.#misuses.length < MISUSES_MAX) this.#misuses.push(misuse);
  }

  /** Returns the step's {@link PromiseNote} as JSON; empty if there is nothing to tell. */
  endStep(): string {
    const begun = [...this.#begun].map(([wait, { caller }]) => ({ ...wait, caller }));
    const misuses = this.#misuses.flatMap((misuse) => {
      const key = `${misuse.site} ${misuse.text}`;
      return this.#told.size < MISUSES_MAX && !this.#told.has(key) && this.#told.add(key) ? misuse : [];
    });
    const note: PromiseNote = { begun, ended: this.#ended, misuses, rejection: this.#rejection };
    this.#firstId = this.nextId;
    this.#withoutCaller = [];
    this.#ended = [];
    this.#misuses = [];
    this.#begun.clear();
    this.#passed.clear();
    return begun.length + note.ended.length + misuses.length > 0 || note.rejection ? stringify(note) : '';
  }

  #begin(frame: Frame, wait: Await, firstId: number): void {
    this.runs(frame);
    frame.wait = wait;
    this.#begun.set(wait, frame);
    for (const called of this.#takeFrames(firstId)) called.caller = wait.id;
  }

  #takeFrames(firstId: number): Frame[] {
    return this.#withoutCaller.splice(this.#withoutCaller.findLastIndex(({ id }) => id < firstId) + 1);
  }

  #onRead(promise: object, key: string | symbol): void {
    const how =
      typeof key === 'string'
        ? !HARMLESS_KEYS.includes(key) && `has no field ${key.slice(0, 40)}`
        : (key === Symbol.iterator && 'is used as a list') ||
          (key === Symbol.toPrimitive && 'is used as a number or a string');
    const [frame] = how ? ownStack().split('\n') : [];
    if (how && frame) this.misused(promise, how, frame);
  }
}

/** The current frames in the bundle. */
export function ownStack(): string {
  return (
    withoutHostFrames(String(new Error().stack))
      .match(/^ +at .{0,200}:\d+:\d+\)?$/gm)
      ?.slice(0, SITES_MAX)
      .join('\n') ?? ''
  );
}
