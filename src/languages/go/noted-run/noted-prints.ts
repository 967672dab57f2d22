import { shownText } from '../../../base/shown-text.ts';
import { READINGS_MAX } from '../../../harness/nodes/variables/reading.ts';
import { LOG_DATE } from '../../../testkit/lab-test/observed-run/log-entry.ts';
import type { RecordedNode, RecordedStep, RunRecord } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { isReading, readConsoleLine } from '../wasm/console-line.ts';
import { isPanic } from '../wasm/describe-panic.ts';
import type { Print } from '../wasm/machine/test-reports.ts';

/** The node of all output that is no server's. */
export const OUTPUT_NODE: RecordedNode = { name: 'the test', kind: 'client' };

/** At least so many of the last lines are kept. */
const LINES_KEPT = 10_000;
const LINE_CHARS_MAX = 1_000;

interface Line {
  atMs: number;
  level: string;
  text: string;
  step: RecordedStep | undefined;
}

/** The last lines of a run's output. */
export class NotedPrints {
  #lines: Line[] = [];
  /** By level. */
  readonly #counts = new Map<string, number>();
  #isLineOpen = false;

  add(text: string, atMs: number, step: RecordedStep | undefined): void {
    if (isReading(text)) {
      this.#keep({ atMs, ...readConsoleLine(text.slice(0, LINE_CHARS_MAX)), step }, READINGS_MAX.perRun);
      this.#isLineOpen = false;
      return;
    }
    for (const [piece] of text.matchAll(/[^\n]*\n|[^\n]+/g)) {
      const last = this.#lines.at(-1);
      const kept = piece.slice(0, LINE_CHARS_MAX);
      if (this.#isLineOpen && last?.atMs === atMs && last.step === step)
        last.text = (last.text + kept).slice(0, LINE_CHARS_MAX);
      else this.#keep({ atMs, level: 'log', text: ` ${kept}`.slice(1), step }, LINES_KEPT);
      this.#isLineOpen = !piece.endsWith('\n');
    }
  }

  /** Readings and output do not push each other out. */
  #keep(line: Line, least: number): void {
    let count = (this.#counts.get(line.level) ?? 0) + 1;
    this.#lines.push(line);
    if (count === 2 * least) this.#lines = this.#lines.filter(({ level }) => level !== line.level || count-- <= least);
    this.#counts.set(line.level, count || least);
  }

  putIntoSteps(): void {
    let panicked: RecordedStep | undefined;
    for (const { atMs, level, text, step } of this.#lines) {
      if (isPanic(text)) panicked = step;
      const line = {
        level: step === panicked ? 'panic' : level,
        text: shownText(text.trimEnd().replace(LOG_DATE, ''), LINE_CHARS_MAX),
      };
      if (step !== undefined) (step.prints ??= []).push(atMs === step.atMs ? line : { ...line, atMs });
    }
  }

  /** The output as a run of its own, with a step for each moment. */
  alone(endMs: number): RunRecord {
    const steps: RecordedStep[] = [{ event: 1, atMs: 0, node: 0, told: 'boot' }];
    for (const line of this.#lines) {
      if (steps.length === 1 || steps.at(-1)?.atMs !== line.atMs)
        steps.push({ event: steps.length + 1, atMs: line.atMs, node: 0, told: 'output' });
      line.step = steps.at(-1);
    }
    this.putIntoSteps();
    return {
      endMs,
      nodes: [OUTPUT_NODE],
      steps,
      messages: [],
      faults: [],
      stops: [],
      texts: [],
      stacks: [],
      original: {},
    };
  }
}

/** The record of a run of which only the output is known. */
export function recordOfPrints(prints: readonly Print[], endMs: number): RunRecord {
  const noted = new NotedPrints();
  for (const { text, atMs, isFramework } of prints) if (!isFramework) noted.add(text, atMs, undefined);
  return noted.alone(Math.max(endMs, prints.at(-1)?.atMs ?? 0));
}
