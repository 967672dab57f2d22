import type { GoProgram } from './go-program.ts';

/** A loop that polls gets at least 500 turns in a step (`src/languages/go/guest/node/tick.go`). */
const TURNS_MIN = 200;
/** Watching slows a step down, so only this many are watched after each question. */
const WATCHED_STEPS = 20;
const BUSY_STEPS_MIN = 10;

/** Finds a loop that never sleeps: step after step both begins and ends within it. Watching does not change a run. */
export class BusyLoops {
  readonly #busySteps = new Map<string, number>();
  #stepsLeft = 0;
  #found: string | undefined;

  /** The loop that the watched steps have shown, as a stack. Until there is one, some further steps are watched. */
  ask(): string | undefined {
    this.#stepsLeft = this.#found === undefined ? WATCHED_STEPS : 0;
    return this.#found;
  }

  get isWatching(): boolean {
    return this.#stepsLeft > 0;
  }

  watch({ instance, map }: GoProgram, step: () => void): void {
    this.#stepsLeft--;
    const turns = new Map<number, number>();
    let last = -1;
    instance.listen('line', (_value, _g, _sp, site) => {
      turns.set(site, (turns.get(site) ?? 0) + 1);
      last = site;
    });
    step();
    instance.listen('line', undefined);
    const [first = -1] = turns.keys();
    const place = map?.sites[first]?.place;
    if (place === undefined || [first, last].some((site) => (turns.get(site) ?? 0) < TURNS_MIN)) return;
    const steps = (this.#busySteps.get(place) ?? 0) + 1;
    this.#busySteps.set(place, steps);
    if (steps >= BUSY_STEPS_MIN) this.#found = `    at (${place})`;
  }
}
