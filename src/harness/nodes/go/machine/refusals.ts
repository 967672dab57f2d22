import type { Answer } from './sockets.ts';

/** The time of a refusal, for itself and for each other one that is under way. */
const EACH_MS = 0.25;
/** Well below any timeout of a course. */
const DELAY_MS_MAX = 20;

type Schedule = (delayMs: number, event: () => void) => void;

/**
 * Lets refused connections share the processor, as on a real machine. Otherwise a hundred goroutines that redial without a pause
 * would cost a hundred times the CPU time of one, in each virtual second.
 */
export class Refusals {
  readonly #schedule: Schedule;
  #underWay = 0;

  constructor(schedule: Schedule) {
    this.#schedule = schedule;
  }

  /** Passes an opened socket on at once, and a refusal later. */
  pace(opened: string | undefined, answer: Answer): void {
    if (opened !== undefined) {
      answer(opened);
      return;
    }
    this.#schedule(Math.min(DELAY_MS_MAX, ++this.#underWay * EACH_MS), () => {
      this.#underWay--;
      answer(undefined);
    });
  }
}
