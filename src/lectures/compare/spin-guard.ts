import type { World } from '../../harness/world.ts';

/** Events that heartbeats and leases may take. FaRM, the busiest system, needs almost 2 per server. */
const EVENTS_PER_SERVER_MS = 3;
const EVENTS_PER_CLIENT_MS = 0.1;
/** Events that an answer may take, and more for each client that may conflict with it. A job of Spark takes 200. */
const EVENTS_PER_ANSWER = 500;
const EVENTS_PER_RIVAL = 20;
/** Further events after which a system spins. They take a few seconds of real time. */
const WASTED_EVENTS_MAX = 300_000;
/** A shorter burst is no spinning: during an election, a correct client may ask again without a pause. */
const BURST_MS = 3_000;

/** Notices a system that works much and answers little. Only events and virtual time count, so a run stays repeatable. */
export class SpinGuard {
  /** The set-up has no time limit, so heartbeats count as waste in it. During a fault, nothing does. */
  phase: 'set-up' | 'load' | 'fault' = 'set-up';
  readonly #world: Pick<World, 'nowMs' | 'event'>;
  readonly #eventsPerMs: number;
  readonly #eventsPerAnswer: number;
  /** The last moment without waste, and the answers since then. */
  #sinceMs = 0;
  #sinceEvent = 0;
  #answers = 0;

  constructor(world: Pick<World, 'nowMs' | 'event'>, { servers, clients }: Record<'servers' | 'clients', number>) {
    this.#world = world;
    this.#eventsPerMs = servers * EVENTS_PER_SERVER_MS + clients * EVENTS_PER_CLIENT_MS;
    this.#eventsPerAnswer = EVENTS_PER_ANSWER + clients * EVENTS_PER_RIVAL;
  }

  onAnswer(): void {
    if (this.phase === 'set-up') this.#reset();
    else this.#answers++;
  }

  /** To be called before every event. @returns the waste in words when the system spins, else null. */
  check(): string | null {
    const events = this.#world.event - this.#sinceEvent;
    const ms = this.#world.nowMs - this.#sinceMs;
    const allowed = this.phase === 'set-up' ? 0 : ms * this.#eventsPerMs + this.#answers * this.#eventsPerAnswer;
    if (this.phase === 'fault' || events <= allowed) this.#reset();
    else if (events - allowed > WASTED_EVENTS_MAX && ms >= BURST_MS) {
      return `${events.toLocaleString('en-US')} messages and timers in ${(ms / 1_000).toFixed(1)} s produced ${this.#answers} answers`;
    }
    return null;
  }

  #reset(): void {
    this.#sinceMs = this.#world.nowMs;
    this.#sinceEvent = this.#world.event;
    this.#answers = 0;
  }
}
