import { known } from '../../base/assert.ts';
import { Repeats } from '../../harness/repeats.ts';
import { workOf } from '../../harness/simulation/budget.ts';
import type { World } from '../../harness/world.ts';
import { onlyRepeats } from '../../testkit/lab-test/only-repeats.ts';
import { tooLong } from '../../testkit/lab-test/require-minimum.ts';

/** Of `Repeats.waste`: about a second of CPU time. Correct solutions have reached 258. */
const WASTE_MAX = 5_000;

/** A run whose process has died has counted nothing. It has taken longer than any budget allows. */
export const WORK_OF_DEATH = 1e9;

/** A run ends without a verdict when it goes beyond one of these. */
export interface Bounds {
  work?: number | undefined;
  events?: number | undefined;
  /** True to end a run that only repeats itself. */
  stopsRepeats?: boolean | undefined;
  /** Of a native run that has been made before, on the virtual clock. Its trace is compared with these, so it is not made again. */
  known?: { digest: string; events: number } | undefined;
  /** True if the trace of a long native run may end once it shows the failure. */
  mayEndEarly?: boolean | undefined;
  /** Such a run has no record if it takes more events to show its failure. */
  tracedEventsMax?: number | undefined;
  /** True if a native run with probes is only surveyed, because its readings can be put into an earlier trace. */
  onlyReadings?: boolean | undefined;
  /** The virtual time at which a port or a native run ends. */
  limitMs?: number | undefined;
}

/**
 * Counts the work of a run: its events, and its saved bytes in the same unit. Budgets are in work, because it is roughly
 * proportional to CPU time, and the same on every machine.
 */
export class WorkMeter {
  readonly #bounds: Bounds;
  #world: World | undefined;
  #savedBytes = 0;
  #repeats: Repeats | undefined;

  constructor(bounds: Bounds = {}) {
    this.#bounds = bounds;
  }

  get work(): number {
    return workOf({ events: this.#world?.event ?? 0, bytes: this.#savedBytes });
  }

  follow(world: World): void {
    this.#world = world;
    this.#savedBytes = 0;
    this.#repeats = this.#bounds.stopsRepeats ? new Repeats(world) : undefined;
    if (this.#repeats !== undefined) world.observers.add(this.#repeats);
    world.observers.add({
      onPersist: (_node, state, snapshot) => {
        this.#savedBytes += state.length + (snapshot?.length ?? 0);
      },
    });
  }

  /** @throws Inconclusive when the run has done too much. */
  check(): void {
    const { work, events, limitMs } = this.#bounds;
    if (limitMs !== undefined && (this.#world?.nowMs ?? 0) > limitMs) throw tooLong(this.work);
    if (work !== undefined && this.work > work) throw tooLong(work);
    if (events !== undefined && (this.#world?.event ?? 0) > events) throw tooLong(events);
    if (this.#repeats !== undefined && this.#repeats.waste > WASTE_MAX)
      throw onlyRepeats(known(this.#repeats.worst, 'series that has wasted something'));
  }
}
