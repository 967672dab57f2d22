import { shownText } from '../../../base/shown-text.ts';
import { readConsoleLine } from '../../../harness/nodes/go/console-line.ts';
import type { NotedTurn } from '../../../harness/nodes/go/process-notes.ts';
import { READINGS_MAX } from '../../../harness/nodes/variables/reading.ts';
import type { LooseReading } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { rounded } from '../../../testkit/lab-test/observed-run/run-recorder.ts';

/** Collects the readings of a survey. Beyond the limit, the earliest ones go. */
export class LooseReadings {
  readonly list: LooseReading[] = [];
  /** The numbers of the processes, in the order of their starts. */
  readonly #processes = new Map<object, number>();
  #marks = 0;

  onStart(process: object): void {
    if (!this.#processes.has(process)) this.#processes.set(process, this.#processes.size);
  }

  /** A process sends its count just before each note. */
  onLines(turns: readonly NotedTurn[]): void {
    this.#marks = turns.at(-1)?.marks ?? 0;
  }

  add(sender: object, { goroutine, atMs }: Pick<LooseReading, 'goroutine' | 'atMs'>, line: string): void {
    const process = this.#processes.get(sender) ?? -1;
    const { text } = readConsoleLine(line);
    this.list.push({ process, goroutine, marks: this.#marks, atMs: rounded(atMs), text: shownText(text.trimEnd()) });
    if (this.list.length === 2 * READINGS_MAX.perRun) this.list.splice(0, READINGS_MAX.perRun);
  }
}
