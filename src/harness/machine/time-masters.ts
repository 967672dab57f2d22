import { NodeClock } from '../nodes/node-clock.ts';
import type { SimNode } from '../nodes/sim-node.ts';
import type { World } from '../world.ts';

/** A machine asks the time masters once in this time (Spanner, section 3). */
const POLL_MS = 30_000;
/** Clocks keep away from the very bound, which sums of floating-point numbers might cross. */
const MARGIN = 0.999;

/**
 * Sets nodes' clocks as the time masters of TrueTime do: each clock is a little wrong, but never by more than a bound.
 *
 * Every poll gives a clock a new error, to which the clock drifts until the next poll. So clocks never jump, and never
 * leave the bound. Errors that a fault adds stay until the fault is taken back, because the masters do not know of the
 * fault.
 *
 * @param uncertaintyMs no clock is further from the simulation's time than this.
 */
export function synchronizeClocks(world: World, nodes: readonly SimNode[], uncertaintyMs: number): void {
  for (const node of nodes) {
    const random = world.stream(`clock of ${node.spec.name}`);
    const someErrorMs = () => (2 * random.float() - 1) * uncertaintyMs * MARGIN;
    const clock = new NodeClock();
    node.clock = clock;
    let errorMs = someErrorMs();
    clock.set(world.nowMs, 1, errorMs);
    const poll = () => {
      const nextErrorMs = someErrorMs();
      clock.set(world.nowMs, 1 + (nextErrorMs - errorMs) / POLL_MS);
      errorMs = nextErrorMs;
      world.scheduler.scheduleTask(POLL_MS, poll);
    };
    poll();
  }
}
