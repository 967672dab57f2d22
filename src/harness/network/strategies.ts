import { exp, log } from '../../base/portable-math.ts';
import type { RandomStream } from '../../base/random.ts';

/** Gives the extra delay of the next message from one node to another, ms. */
export type Reordering = (from: number, to: number) => number;

export type StrategyName = 'priorities' | 'delays' | 'goroutines' | 'holds';

/** The ways of searching through the orders in which things may happen, and what each does to messages. */
export const STRATEGIES: Readonly<Record<StrategyName, (random: RandomStream) => Reordering>> = {
  priorities,
  delays,
  // The seed draws the order of goroutines in every Go node (`World.drawsOrder`). A gap between two locks does harm only when a
  // surprising message arrives in it.
  goroutines: delays,
  // The seed draws holds of goroutines in every Go node (`../holds.ts`). Messages travel as usual, so the deadlines of a test
  // still apply, and a lost wake-up or a deadlock is a failure.
  holds: () => () => 0,
};

/** With `priorities`, messages of the lowest priority wait this long. */
const WAIT_MS = 30;
const CHANGES = 4;
const DELAYS = 12;
const DELAY_MS = [30, 1_500] as const;
const LAST_POINT = 20_000;

/**
 * Every direction between two nodes has a priority, and messages wait the longer the lower it is. At a few points of
 * the run the direction that is used there becomes the lowest of all.
 *
 * A bug that needs d events in one order shows itself with a probability that falls with the power of d − 1, and not
 * with the number of all orders.
 *
 * @see Burckhardt et al. 2010, A Randomized Scheduler with Probabilistic Guarantees of Finding Bugs (PCT)
 */
function priorities(random: RandomStream): Reordering {
  const waitsMs = new Map<string, number>();
  const changes = changePoints(random, CHANGES);
  let messages = 0;
  return (from, to) => {
    const direction = `${from} ${to}`;
    let waitMs = waitsMs.get(direction) ?? random.between(0, WAIT_MS);
    if (changes.has(++messages)) waitMs = 2 * WAIT_MS;
    waitsMs.set(direction, waitMs);
    return waitMs;
  };
}

/**
 * A few messages of the run are held back for long; all others travel as usual. Most bugs of order need one or two such
 * messages, and a run with few of them is easy to understand.
 *
 * @see Emmi, Qadeer & Rakamarić 2011, Delay-Bounded Scheduling
 */
function delays(random: RandomStream): Reordering {
  const points = changePoints(random, DELAYS);
  let messages = 0;
  return () => (points.has(++messages) ? random.between(...DELAY_MS) : 0);
}

/** Positions among a run's messages, as likely early as late in proportion: the length of a run is not known. */
function changePoints(random: RandomStream, count: number): ReadonlySet<number> {
  return new Set(Array.from({ length: count }, () => Math.floor(exp(random.between(0, log(LAST_POINT))))));
}
