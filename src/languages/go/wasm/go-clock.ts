import { EPOCH_S } from '../../../base/go-time.ts';
import { RandomStream } from '../../../base/random.ts';
import { STANDALONE_LATER_S } from '../../../harness/nodes/protocol.ts';

/** Go takes a monotonic clock that shows 0 for a broken one: it begins here. */
export const ORIGIN_MS = 1_000_000;
const NS_PER_MS = 1e6;
const NS_PER_S = 1e9;
/**
 * After so many readings within one step, each further one takes a microsecond, so a library's loop that waits for a time
 * ends. A loop of the submission rests earlier (`src/languages/go/guest/node/tick.go`), and lets messages arrive.
 */
const FREE_READINGS = 200_000;
const MICROSECOND_NS = 1_000;
/** A step begins up to so much after its event, so that the low digits vary even if the test acts at round times. */
const JITTER_NS = 8_000;
/** The time that the operating system takes to wake a process whose timer is due. */
const WAKING_NS = [50_000, 150_000] as const;
/** Difference between the wall clocks of a program's copies: more than the jitter and the readings of a step add. */
const COPY_SKEW_NS = 10_007;

/** Makes the clock of a program, with that program's random numbers. */
export type ClockMaker = (random: RandomStream) => GoClock;

/**
 * The monotonic clock and the wall clock of a Go program. As on a real machine, every `time.Now` is later than the last, and a
 * timer fires a little late.
 *
 * Go's scheduler sees only the time of the step. So a print with a time stamp moves no timer, and goroutines that sleep for a
 * few nanoseconds cannot keep each other awake.
 */
export class GoClock {
  /** The virtual time of the current step. */
  nowMs = 0;
  /** A standalone program has a later date. */
  isStandalone = false;
  readonly #seed: string;
  readonly #random: RandomStream;
  readonly #skewNs: number;
  /** The time of the step, since virtual time zero. */
  #stepNs: number;
  #wakingNs = 0;
  #stepReadings = 0;
  /** The calls of `time.Now` so far. Each takes a nanosecond. */
  #nowCalls = 0;
  /** `time.Now` reads the wall clock, and then the monotonic one. */
  #isInNow = false;
  #lastWallNs = 0;

  /**
   * @param skewNs how far the wall clock is off.
   * @param startMs the time at which the process starts. The clock shows no earlier one.
   */
  constructor(seed: string, skewNs: number, startMs = 0) {
    this.#seed = seed;
    this.#random = new RandomStream(seed, 'clock');
    this.#skewNs = skewNs;
    this.#stepNs = Math.round(startMs * NS_PER_MS);
  }

  /** The clocks of the program's copy with this number, from 1. No two copies read the same wall-clock time. */
  copy(number: number): GoClock {
    const copy = new GoClock(`${this.#seed}/${number}`, this.#skewNs + number * COPY_SKEW_NS);
    copy.nowMs = this.nowMs;
    copy.#stepNs = this.#stepNs;
    copy.#wakingNs = this.#wakingNs;
    copy.#nowCalls = this.#nowCalls;
    return copy;
  }

  /** Begins a step. */
  set(nowMs: number): void {
    this.nowMs = nowMs;
    const jitterNs = this.#random.int(0, JITTER_NS);
    const afterLastNs = this.#stepNs + MICROSECOND_NS + (jitterNs % MICROSECOND_NS);
    this.#stepNs = Math.max(Math.round(nowMs * NS_PER_MS) + jitterNs, afterLastNs);
    this.#wakingNs = this.#random.int(...WAKING_NS);
    this.#stepReadings = 0;
  }

  /** The monotonic clock, without a reading. */
  get monotonicNs(): number {
    return ORIGIN_MS * NS_PER_MS + this.#stepNs;
  }

  readMonotonicNs(): number {
    if (++this.#stepReadings > FREE_READINGS) this.#stepNs += MICROSECOND_NS;
    if (!this.#isInNow) return this.monotonicNs;
    this.#isInNow = false;
    return this.monotonicNs + ++this.#nowCalls;
  }

  /** Seconds since 1970, and nanoseconds. */
  readWall(): [number, number] {
    this.#isInNow = true;
    this.#lastWallNs = Math.max(this.#stepNs + this.#skewNs, this.#lastWallNs + 1);
    return [this.#epochS + Math.floor(this.#lastWallNs / NS_PER_S), this.#lastWallNs % NS_PER_S];
  }

  /** The time of day for a file, in whole ms since 1970. It is no reading: the program's clocks stay as they are. */
  get wallMs(): number {
    return 1_000 * this.#epochS + Math.floor((this.#stepNs + this.#skewNs) / NS_PER_MS);
  }

  get #epochS(): number {
    return this.isStandalone ? EPOCH_S + STANDALONE_LATER_S : EPOCH_S;
  }

  /** The time at which a timer is due that a program sets for `delayMs` from now. */
  dueMs(delayMs: number): number {
    return (this.#stepNs + this.#wakingNs) / NS_PER_MS + delayMs;
  }
}
