import { Unexpected } from './exact-json.ts';

/** Times count from a multiple of this, so that they keep their last digits. */
const ORIGIN_STEP = 10n ** 15n;
const LONG = /^-?\d{16,}$/;

/**
 * Makes numbers of the times in a history, and keeps their order. Nanoseconds since 1970 have 19 digits, which a JavaScript
 * number would round: operations that follow each other would seem to overlap.
 */
export class TimeLine {
  /** The first time decides it. */
  #origin: bigint | undefined;
  /** The times that were rounded all the same, such as the largest int64 in place of "never", by their numbers. */
  readonly #rounded = new Map<number, bigint>();

  /**
   * @param time as `parseExactJson` gives it. Anything but a number is returned as it is.
   * @throws Unexpected for a time that cannot be told from another one.
   */
  numberOf(time: unknown): unknown {
    const isLong = typeof time === 'string' && LONG.test(time);
    if (!isLong && typeof time !== 'number') return time;
    this.#origin ??= isLong ? (BigInt(time) / ORIGIN_STEP) * ORIGIN_STEP : 0n;
    if (!isLong && this.#origin === 0n) return time;
    if (!isLong && !Number.isInteger(time))
      throw new Unexpected(`a whole number as the time, like the first one, in place of ${time}`);
    const exact = BigInt(time) - this.#origin;
    const number = Number(exact);
    if (Number.isSafeInteger(number)) return number;
    if ((this.#rounded.get(number) ?? exact) !== exact)
      throw new Unexpected(`a time within 2^53 of the first one, in place of ${time}`);
    this.#rounded.set(number, exact);
    return number;
  }
}
