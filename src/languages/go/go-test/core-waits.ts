/** A stretch of real time, and the part of it in which a test could have run, but had no core. */
export interface CoreWait {
  spanMs: number;
  waitMs: number;
}

/** With this share of waiting, work takes half as long again. */
const STARVED_SHARE = 1 / 3;
/** An idle machine has shorter waits, too. */
const WAIT_MS_MIN = 100;

/**
 * Tells whether a test has waited much in some stretch that ends with its failure. A test may sleep for long, and only then set
 * the deadline that it misses.
 *
 * @param waits in their order, up to the failure.
 */
export function isStarved(waits: readonly CoreWait[]): boolean {
  const sum = { spanMs: 0, waitMs: 0 };
  for (const { spanMs, waitMs } of waits.toReversed()) {
    sum.spanMs += spanMs;
    sum.waitMs += waitMs;
    if (sum.waitMs >= Math.max(WAIT_MS_MIN, STARVED_SHARE * sum.spanMs)) return true;
  }
  return false;
}

/** The waits as one stretch. A test that has run out of time is judged by all of that time. */
export function joinWaits(waits: readonly CoreWait[]): CoreWait {
  return waits.reduce((sum, each) => ({ spanMs: sum.spanMs + each.spanMs, waitMs: sum.waitMs + each.waitMs }), {
    spanMs: 0,
    waitMs: 0,
  });
}
