import { shownText } from '../../../base/shown-text.ts';
import { READING_CHARS, READING_LEVEL, READINGS_MAX } from '../../../harness/nodes/variables/reading.ts';
import type { RecordedStep } from './run-record.ts';

type Prints = NonNullable<RecordedStep['prints']>;

/** Puts readings among the prints of steps, and drops those of the earliest steps when there are too many. */
export class LastReadings {
  /** The prints of a step → the number of readings among them. */
  readonly #counts = new Map<Prints, number>();
  #total = 0;

  countIn(prints: Prints): number {
    return this.#counts.get(prints) ?? 0;
  }

  add(prints: Prints, text: string): void {
    if (this.countIn(prints) === READINGS_MAX.perRun) return;
    prints.push({ level: READING_LEVEL, text: shownText(text, 2 * READING_CHARS) });
    this.#counts.set(prints, this.countIn(prints) + 1);
    if (++this.#total < 2 * READINGS_MAX.perRun) return;
    for (const [earliest, count] of this.#counts) {
      if (this.#total - count < READINGS_MAX.perRun) return;
      earliest.splice(0, earliest.length, ...earliest.filter(({ level }) => level !== READING_LEVEL));
      this.#counts.delete(earliest);
      this.#total -= count;
    }
  }
}
