import { showNumber } from '../../base/show-number.ts';

/** The limits of one run. They are counted, never measured, so that a slow machine cannot change a verdict. */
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

/**
 * Our solutions need at most 60,000 events and 60 MB. Five loops in each server that poll every millisecond add about 1.5 million
 * events to the longest test that has these limits.
 */
export const DEFAULT_LIMITS: Limits = {
  virtualMs: 120_000,
  events: 20_000_000,
  eventsPerMs: 50_000,
  bytes: 4e9,
  heldBytes: 200e6,
};

/** The held messages are added up whenever the nodes have produced so many bytes. */
const HELD_CHECK_BYTES = 10e6;

/** So many bytes take the simulator about as long as an event. */
const BYTES_PER_EVENT = 4_096;

/** Events and bytes in one unit. */
export function workOf({ events, bytes }: Pick<Limits, 'events' | 'bytes'>): number {
  return events + Math.floor(bytes / BYTES_PER_EVENT);
}

/** A run used up its budget. `timeout`: virtual time; `livelock`: events or bytes. */
export class BudgetExceeded extends Error {
  override name = 'BudgetExceeded';
  readonly status: 'timeout' | 'livelock';
  /** The limit with its unit, if the run has used too many events or bytes. */
  readonly budget: string | undefined;

  constructor(status: 'timeout' | 'livelock', message: string, budget?: string) {
    super(message);
    this.status = status;
    this.budget = budget;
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
      throw new BudgetExceeded(
        'livelock',
        `more than ${limits.eventsPerMs} events within one virtual millisecond: the servers are spinning`,
      );
    }
    if (this.events > limits.events) throw overBudget(`${showNumber(limits.events)} events`);
    if (this.bytes > limits.bytes) throw overBudget(`${megabytes(limits.bytes)} of messages, saved state and files`);
    if (this.bytes - this.#heldCheckedAt < HELD_CHECK_BYTES) return;
    this.#heldCheckedAt = this.bytes;
    if (this.#heldBytes() > limits.heldBytes)
      throw overBudget(`${megabytes(limits.heldBytes)} of messages that are under way at once`);
  }

  checkTime(nowMs: number): void {
    if (nowMs > this.limits.virtualMs) {
      throw new BudgetExceeded(
        'timeout',
        `the test took longer than ${this.limits.virtualMs / 1000} s of virtual time`,
      );
    }
  }
}

function overBudget(budget: string): BudgetExceeded {
  return new BudgetExceeded('livelock', `the run exceeded its budget of ${budget}`, budget);
}

export function megabytes(bytes: number): string {
  return `${showNumber(bytes / 1e6)} MB`;
}
