import { STANDALONE_LATER_S } from '../protocol.ts';
import { EPOCH_S, type GoClock, ORIGIN_MS } from './go-clock.ts';

const NS_PER_MS = 1e6;
const NS_PER_S = 1e9;
/** So many looks at the clock within one step take no time; each further one does: loops that wait for a time end. */
const FREE_READINGS = 10_000;
const READING_NS = 1_000;
/** Difference between the wall clocks of a program's copies: more than the readings of a step add. */
const COPY_SKEW_NS = 10_007;

/** The clocks of a Go program up to edition 4. They stand still within a step, at whole milliseconds: a timer fires when it is due. */
export class SteppedClock implements GoClock {
  nowMs = 0;
  #monotonicNs = ORIGIN_MS * NS_PER_MS;
  #readings = 0;
  #lastWallNs = 0;
  readonly #skewNs: number;
  /** The wall clock of a standalone program shows parts of a millisecond, since some make ids of microseconds. */
  isStandalone = false;
  #partNs = 0;

  /** @param skewNs how far the wall clock is off: programs seed their randomness with its nanoseconds. */
  constructor(skewNs: number) {
    this.#skewNs = skewNs;
  }

  copy(number: number): GoClock {
    const copy = new SteppedClock(this.#skewNs + number * COPY_SKEW_NS);
    copy.nowMs = this.nowMs;
    copy.#monotonicNs = this.#monotonicNs;
    return copy;
  }

  set(nowMs: number): void {
    this.nowMs = Math.floor(nowMs);
    this.#monotonicNs = Math.max(this.#monotonicNs, (ORIGIN_MS + this.nowMs) * NS_PER_MS);
    this.#readings = 0;
    if (this.isStandalone) this.#partNs = Math.round((nowMs - this.nowMs) * NS_PER_MS);
  }

  get monotonicNs(): number {
    return this.#monotonicNs;
  }

  readMonotonicNs(): number {
    if (++this.#readings > FREE_READINGS) this.#monotonicNs += READING_NS;
    return this.#monotonicNs;
  }

  /**
   * Seconds since 1970, and nanoseconds. No two readings are equal, as on a real machine: clerks take them as their ids,
   * or as seeds.
   */
  readWall(): [number, number] {
    const ns = this.readMonotonicNs() - ORIGIN_MS * NS_PER_MS + this.#partNs + this.#skewNs;
    this.#lastWallNs = Math.max(ns, this.#lastWallNs + 1);
    return [this.#epochS + Math.floor(this.#lastWallNs / NS_PER_S), this.#lastWallNs % NS_PER_S];
  }

  get wallMs(): number {
    const ns = this.#monotonicNs - ORIGIN_MS * NS_PER_MS + this.#partNs + this.#skewNs;
    return 1_000 * this.#epochS + Math.floor(ns / NS_PER_MS);
  }

  get #epochS(): number {
    return this.isStandalone ? EPOCH_S + STANDALONE_LATER_S : EPOCH_S;
  }

  dueMs(delayMs: number): number {
    return Math.ceil(this.#monotonicNs / NS_PER_MS) - ORIGIN_MS + delayMs;
  }
}
