import { STANDALONE_LATER_S } from '../protocol.ts';

/** Go takes a monotonic clock that shows 0 for a broken one: it begins here. */
const ORIGIN_MS = 1_000_000;
/** Virtual time zero as a wall-clock time: the first day of the course, 2022-01-11T00:00:00Z. */
const EPOCH_S = 1_641_859_200;
const NS_PER_MS = 1e6;
const NS_PER_S = 1e9;
/** So many looks at the clock within one step take no time; each further one does: loops that wait for a time end. */
const FREE_READINGS = 10_000;
const READING_NS = 1_000;
/** Difference between the wall clocks of a program's copies: more than the readings of a step add. */
const COPY_SKEW_NS = 10_007;

/** The clocks of a Go program. They stand still within a step, at whole milliseconds: a timer fires when it is due. */
export class GoClock {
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

  /** The clocks of the program's copy with this number, from 1. No two copies read the same wall-clock time. */
  copy(number: number): GoClock {
    const copy = new GoClock(this.#skewNs + number * COPY_SKEW_NS);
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

  /** The monotonic clock, without a reading. */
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

  /** The time of day for a file, in whole ms since 1970. It is no reading: the program's clocks stay as they are. */
  get wallMs(): number {
    const ns = this.#monotonicNs - ORIGIN_MS * NS_PER_MS + this.#partNs + this.#skewNs;
    return 1_000 * this.#epochS + Math.floor(ns / NS_PER_MS);
  }

  get #epochS(): number {
    return this.isStandalone ? EPOCH_S + STANDALONE_LATER_S : EPOCH_S;
  }

  /** The time at which a timer is due that a program sets for `delayMs` from now. */
  dueMs(delayMs: number): number {
    return Math.ceil(this.#monotonicNs / NS_PER_MS) - ORIGIN_MS + delayMs;
  }
}
