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

interface Waiting {
  receiver: number;
  deliver(): void;
}

/** Applies rules to the messages of a network, and keeps the delayed ones. */
export class Interceptor {
  readonly #random: RandomStream;
  #rules: { rule: Interception; hits: Map<string, number> }[] = [];
  #waiting: Waiting[] = [];

  constructor(random: RandomStream) {
    this.#random = random;
  }

  /** The receivers of the delayed messages, oldest message first. */
  get receivers(): number[] {
    return this.#waiting.map(({ receiver }) => receiver);
  }

  add(rule: Interception): void {
    this.#rules.push({ rule, hits: new Map() });
  }

  /** The fate of a message; undefined: it travels as usual. */
  actionFor(rpc: Rpc, direction: Direction): Interception['action'] | undefined {
    for (const { rule, hits } of this.#rules) {
      if (rule.direction !== direction || (rule.method ?? rpc.method) !== rpc.method) continue;
      if (!rule.callers.includes(rpc.from.id) || !rule.callees.includes(rpc.to.id)) continue;
      const count = hits.get(rpc.method) ?? 0;
      if (count === rule.count || !this.#random.chance(rule.probability ?? 1)) continue;
      hits.set(rpc.method, count + 1);
      return rule.action;
    }
    return undefined;
  }

  delay(receiver: number, deliver: () => void): void {
    this.#waiting.push({ receiver, deliver });
  }

  /** Delivers the delayed messages for some nodes. Without a list it delivers all of them, and ends all rules. */
  release(receivers?: readonly number[]): void {
    const isDue = ({ receiver }: Waiting) => receivers?.includes(receiver) ?? true;
    const due = this.#waiting.filter(isDue);
    this.#waiting = this.#waiting.filter((each) => !isDue(each));
    if (receivers === undefined) this.#rules = [];
    for (const { deliver } of due) deliver();
  }
}
