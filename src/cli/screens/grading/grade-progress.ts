import { resolve } from 'node:path';
import type { Ora } from 'ora';
import { listNames } from '../../../base/first-names.ts';
import { shownPath } from '../../../base/paths.ts';
import { shownLine } from '../../../base/shown-text.ts';
import type { ReadingListener } from '../../../class/plan/read-class.ts';
import type { ClassEntry } from '../../../class/record/journal-record.ts';
import type { Unit } from '../../../class/record/units.ts';
import type { ClassRunStart } from '../../../class/run/grade-into-folder.ts';
import type { OnTrial } from '../../../class/trials/try-solution.ts';
import { endBusy, showBusy, terminalSpinner, turnBusy } from '../../spinner.ts';

type Start = Pick<ClassRunStart, 'units' | 'settled'> & Partial<Pick<ClassRunStart, 'outlook'>>;

const UPDATE_EVERY_MS = { spinner: 250, lines: 15_000 } as const;
/** Number of results after which the remaining time can be estimated. */
const ESTIMATE_AFTER = 10;

export const SHOW_READING: ReadingListener = {
  onStart: () => showBusy('looking for submissions'),
  onProgress: (read, all) => turnBusy(`${read} of ${all} submissions read`),
  onEnd: endBusy,
};

export const showTrial: OnTrial = async (path, units) => {
  console.error(`trying your solution ${shownPath(resolve(path))}: ${units} ${units === 1 ? 'run' : 'runs'}`);
  return new GradeProgress({ units, settled: 0 }, await terminalSpinner());
};

/** Shows the progress of a class run on standard error. A terminal has a spinner; otherwise a line is printed now and then. */
export class GradeProgress {
  readonly #start: Start;
  readonly #spinner: Ora | undefined;
  readonly #timer: NodeJS.Timeout;
  readonly #startMs = performance.now();
  #settledSince = 0;
  #results = 0;
  #plain: { startMs: number; failures: number; left: number; students: string[] } | undefined;

  constructor(start: Start, spinner: Ora | undefined) {
    this.#start = start;
    this.#spinner = spinner?.start(this.#describe());
    this.#timer = setInterval(() => this.#show(), UPDATE_EVERY_MS[spinner ? 'spinner' : 'lines']).unref();
  }

  onResult(settled: number): void {
    this.#settledSince += settled;
    this.#results++;
    // The expensive submissions come after the others' checks with plain Go.
    if (settled > 0) this.#plain = undefined;
  }

  onPlain(left: readonly Unit[], entries: readonly ClassEntry[]): void {
    const { length } = left;
    if (this.#plain === undefined) {
      this.#spinner?.clear();
      console.error(`checking ${length} ${length === 1 ? 'failure' : 'failures'} with plain Go, on the real clock`);
    }
    const codes = new Set(left.map(({ submissionDigest }) => submissionDigest));
    const students = entries.filter(({ digest }) => codes.has(digest)).map(({ id }) => id);
    this.#plain = { startMs: performance.now(), failures: length, ...this.#plain, left: length, students };
  }

  finish(): void {
    clearInterval(this.#timer);
    this.#spinner?.stop();
  }

  #show(): void {
    if (this.#spinner === undefined) console.error(this.#describe());
    else this.#spinner.text = this.#describe();
  }

  #describe(): string {
    if (this.#plain !== undefined) {
      const { startMs, failures, left, students } = this.#plain;
      const waiting = left === 0 ? '' : `; waiting for ${shownLine(listNames(students))}`;
      return `${failures - left} of ${failures} checks with plain Go after ${Math.round((performance.now() - startMs) / 1_000)} s${waiting}`;
    }
    const { units, settled, outlook } = this.#start;
    const done = settled + this.#settledSince;
    const { workLeft = (units - done) / this.#settledSince, postponed = 0 } = outlook?.() ?? {};
    const isEstimated = (this.#results >= ESTIMATE_AFTER || postponed > 0) && Number.isFinite(workLeft);
    const time = isEstimated ? `, about ${duration((performance.now() - this.#startMs) * workLeft)} left` : '';
    const last = `; ${postponed} slow ${postponed === 1 ? 'submission comes' : 'submissions come'} last`;
    return `${done} of ${units} verdicts${time}${postponed > 0 ? last : ''}`;
  }
}

function duration(ms: number): string {
  const seconds = Math.ceil(ms / 1_000);
  if (seconds < 90) return `${seconds} s`;
  const minutes = Math.ceil(seconds / 60);
  return minutes < 90 ? `${minutes} min` : `${(minutes / 60).toFixed(1)} h`;
}
