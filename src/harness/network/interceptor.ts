import { known } from '../../base/assert.ts';
import type { RandomStream } from '../../base/random.ts';
import type { Rpc } from './rpc.ts';

export type Direction = 'request' | 'reply';

/** A rule for single messages. */
export interface Interception {
  /** A delayed message, and the copy of a duplicated request, wait until they are released. */
  action: 'drop' | 'delay' | 'duplicate';
  direction: Direction;
  /** Node ids of the RPC's caller and callee, also for a reply. */
  callers: readonly number[];
  callees: readonly number[];
  /** Absent: any. */
  method?: string;
  /** The share of the matching messages that are hit. Absent: all. */
  probability?: number;
  /** The most messages of each method that are hit. So a rule for any method waits for the rare ones. */
  count: number;
}

/** @param json the arguments of a request, or the value of a reply. */
export type MessagePredicate = (rpc: Rpc, direction: Direction, json: string) => boolean;

/** A rule, as far as the network needs it. */
type Fate = Pick<Interception, 'action'>;

/** A rule of a user's scenario. Each is ended by itself. */
interface Filter extends Fate {
  catches: MessagePredicate;
  isOn: boolean;
}

interface Waiting {
  rule: Fate;
  sender: number;
  receiver: number;
  deliver(): void;
}

/** Applies rules to the messages of a network, and keeps the delayed ones. */
export class Interceptor {
  readonly #random: RandomStream;
  #rules: { rule: Interception; hits: Map<string, number> }[] = [];
  #waiting: Waiting[] = [];
  readonly #filters: Filter[] = [];

  constructor(random: RandomStream) {
    this.#random = random;
  }

  /** The receivers of the delayed messages, oldest message first. */
  get receivers(): number[] {
    return this.#waiting.map(({ receiver }) => receiver);
  }

  /** True while a message is delayed, or a rule may hit one. */
  get isActive(): boolean {
    const mayHit = this.#rules.some(
      ({ rule, hits }) => rule.method === undefined || hits.get(rule.method) !== rule.count,
    );
    return mayHit || this.#waiting.length > 0;
  }

  add(rule: Interception): void {
    this.#rules.push({ rule, hits: new Map() });
  }

  /** Adds a filter that is switched off, and returns its id. */
  addFilter(action: Filter['action'], catches: MessagePredicate): number {
    return this.#filters.push({ action, catches, isOn: false }) - 1;
  }

  /** A filter that is switched off delivers its delayed messages. */
  switchFilter(id: number, isOn: boolean): void {
    const filter = known(this.#filters[id], `filter ${id}`);
    filter.isOn = isOn;
    if (!isOn) this.#deliver(({ rule }) => rule === filter);
  }

  isFiltering(id: number): boolean {
    return this.#filters[id]?.isOn === true;
  }

  /** The rule that hits a message; undefined: it travels as usual. */
  ruleFor(rpc: Rpc, direction: Direction, json: string): Fate | undefined {
    for (const filter of this.#filters) if (filter.isOn && filter.catches(rpc, direction, json)) return filter;
    for (const { rule, hits } of this.#rules) {
      if (rule.direction !== direction || (rule.method ?? rpc.method) !== rpc.method) continue;
      if (!rule.callers.includes(rpc.from.id) || !rule.callees.includes(rpc.to.id)) continue;
      const count = hits.get(rpc.method) ?? 0;
      if (count === rule.count || !this.#random.chance(rule.probability ?? 1)) continue;
      hits.set(rpc.method, count + 1);
      return rule;
    }
    return undefined;
  }

  delay(rule: Fate, [sender, receiver]: readonly [number, number], deliver: () => void): void {
    this.#waiting.push({ rule, sender, receiver, deliver });
  }

  /** Delivers the delayed messages for some nodes. Without a list it delivers all of them, and ends all rules. */
  release(receivers?: readonly number[]): void {
    if (receivers === undefined) {
      this.#rules = [];
      for (const filter of this.#filters) filter.isOn = false;
    }
    this.#deliver(({ receiver }) => receivers?.includes(receiver) ?? true);
  }

  /** Loses the delayed messages of a node that has ended for good. */
  discardFrom(node: number): void {
    this.#waiting = this.#waiting.filter(({ sender }) => sender !== node);
  }

  /** Loses the messages that a filter has delayed. */
  discardOf(id: number): void {
    this.#waiting = this.#waiting.filter(({ rule }) => rule !== this.#filters[id]);
  }

  #deliver(isDue: (waiting: Waiting) => boolean): void {
    const due = this.#waiting.filter(isDue);
    this.#waiting = this.#waiting.filter((each) => !isDue(each));
    for (const { deliver } of due) deliver();
  }
}
