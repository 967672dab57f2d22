import { showNumber } from '../../base/show-number.ts';
import { RUN_LIMITS } from '../run-limits.ts';

/** The budgets of one run. */
export interface Limits {
  /** Virtual time, ms. */
  virtualMs: number;
  /** Node events in total. */
  events: number;
  /** Node events within one virtual millisecond: beyond it the nodes are spinning. */
  eventsPerMs: number;
  /** The length of all events and effects: what the nodes send, receive, save, read and write. */
  bytes: number;
  /** The length of the messages that the simulator holds at one moment. It keeps them from filling its memory. */
  heldBytes: number;
}

const { events, eventsPerMs, bytes, heldBytes } = RUN_LIMITS;

/** A test may change these. */
export const DEFAULT_LIMITS: Limits = { virtualMs: 120_000, events, eventsPerMs, bytes, heldBytes };

/** The held messages are added up whenever the nodes have produced so many bytes. */
const HELD_CHECK_BYTES = 10e6;

/** So many bytes take the simulator about as long as an event. */
const BYTES_PER_EVENT = 4_096;

/** Events and bytes in one unit. */
export function workOf({ events, bytes }: Pick<Limits, 'events' | 'bytes'>): number {
  return events + Math.floor(bytes / BYTES_PER_EVENT);
}

/** One of the limits, with its value. */
export interface Limit {
  name: keyof Limits;
  most: number;
}

/** A run used up its budget. `timeout`: virtual time; `livelock`: events or bytes. */
export class BudgetExceeded extends Error {
  override name = 'BudgetExceeded';
  readonly status: 'timeout' | 'livelock';
  /** Undefined if the run could only have waited for its end. */
  readonly limit: Limit | undefined;

  constructor(status: 'timeout' | 'livelock', message: string, limit?: Limit) {
    super(message);
    this.status = status;
    this.limit = limit;
  }
}

/** Counts a run's events and bytes against its limits. */
export class Budget {
  readonly limits: Limits;
  events = 0;
  bytes = 0;
  readonly #heldBytes: () => number;
  #heldCheckedAt = 0;
  #windowStartMs = 0;
  #eventsBeforeWindow = 0;

  constructor(limits: Limits, heldBytes: () => number) {
    this.limits = limits;
    this.#heldBytes = heldBytes;
  }

  /** @throws BudgetExceeded when this event is one too many, or the earlier ones had too many bytes. */
  spend(nowMs: number): void {
    const { limits } = this;
    this.events++;
    if (nowMs - this.#windowStartMs >= 1) {
      this.#windowStartMs = nowMs;
      this.#eventsBeforeWindow = this.events - 1;
    } else if (this.events - this.#eventsBeforeWindow > limits.eventsPerMs) {
      throw this.#exceeded('eventsPerMs');
    }
    if (this.events > limits.events) throw this.#exceeded('events');
    if (this.bytes > limits.bytes) throw this.#exceeded('bytes');
    if (this.bytes - this.#heldCheckedAt < HELD_CHECK_BYTES) return;
    this.#heldCheckedAt = this.bytes;
    if (this.#heldBytes() > limits.heldBytes) throw this.#exceeded('heldBytes');
  }

  checkTime(nowMs: number): void {
    if (nowMs > this.limits.virtualMs) throw this.#exceeded('virtualMs');
  }

  #exceeded(name: keyof Limits): BudgetExceeded {
    const limit = { name, most: this.limits[name] };
    return new BudgetExceeded(name === 'virtualMs' ? 'timeout' : 'livelock', describeLimit(limit), limit);
  }
}

/** A limit with its unit. */
export function describeBudget({ name, most }: Limit): string {
  switch (name) {
    case 'virtualMs':
      return `${most / 1000} s of virtual time`;
    case 'eventsPerMs':
      return `${most} events within one virtual millisecond`;
    case 'events':
      return `${showNumber(most)} events`;
    case 'bytes':
      return `${megabytes(most)} of messages, saved state and files`;
    case 'heldBytes':
      return `${megabytes(most)} of messages that are under way at once`;
  }
}

/** The sentence for a run that has exceeded a limit. */
export function describeLimit(limit: Limit): string {
  const budget = describeBudget(limit);
  if (limit.name === 'virtualMs') return `the test took longer than ${budget}`;
  if (limit.name === 'eventsPerMs') return `more than ${budget}: the servers are spinning`;
  return `the run exceeded its budget of ${budget}`;
}

export function megabytes(bytes: number): string {
  return `${showNumber(bytes / 1e6)} MB`;
}
