import { setImmediate } from 'node:timers/promises';
import { TestRunner, type TestRunnerOptions } from '../../runner/execution/test-runner.ts';
import type { Bounds } from '../../runner/execution/work.ts';
import type { RootCause } from '../../testkit/lab-test/root-cause.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import type { FullExplanation } from '../explain/explain-run.ts';
import { boundsFor, type Depth, isTraceable, type RunToExplain, recordFor } from '../explain/record-for.ts';
import { SourceFiles } from '../own-code/source-files.ts';
import { type Examined, KeptExplanations } from './kept-explanations.ts';

/** Tracing so many events of a native run takes about a minute. */
const TRACED_EVENTS_MAX = 300_000;

/** The part of an explanation that a report shows. */
export interface ExplainedCause {
  rootCause: RootCause;
  hint: string;
}

export interface ExplainerOptions extends TestRunnerOptions {
  /** The explanations that it shares with other explainers, and perhaps with other commands. */
  kept?: KeptExplanations;
  /** Hears of each new explanation of a failure that has its statements. */
  onExplained?: (subject: RunToExplain, full: FullExplanation, kept: KeptExplanations) => Promise<void>;
}

/** The bounds of the record from which a report gets a cause. */
export function causeBounds(subject: RunToExplain): Bounds {
  return { ...boundsFor(subject), ...(isTraceable(subject) && { tracedEventsMax: TRACED_EVENTS_MAX }) };
}

/** Repeats runs, and explains each failure once. */
export class Explainer {
  readonly options: ExplainerOptions;
  readonly kept: KeptExplanations;
  readonly #runner: TestRunner;
  #lastTurn: Promise<unknown> = Promise.resolve();

  constructor(options: ExplainerOptions, runner: TestRunner = new TestRunner(options)) {
    this.options = options;
    this.#runner = runner;
    this.kept = options.kept ?? new KeptExplanations(options.submission, false);
  }

  get runner(): TestRunner {
    return this.#runner;
  }

  /** Undefined if the run cannot be repeated or read. */
  async causeOf(subject: RunToExplain, depth: Depth): Promise<ExplainedCause | undefined> {
    if (this.kept.get(subject, depth) === undefined) await this.explain(subject, depth, causeBounds(subject));
    return this.kept.get<ExplainedCause | null>(subject, depth) ?? undefined;
  }

  /** The causes that failures show without a repetition of their runs. */
  async ownCauses(failures: readonly RunFailure[]): Promise<RootCause[]> {
    const { rootCauseOf } = await import('./root-cause-of.ts');
    const files = SourceFiles.of(this.options.submission);
    return failures.map((failure) => rootCauseOf(failure, files));
  }

  /** Explains a run anew, and keeps its cause. */
  async explain(subject: RunToExplain, depth: Depth, bounds?: Bounds): Promise<FullExplanation | undefined> {
    const { submission, onExplained } = this.options;
    const { plannedRun, failure } = subject;
    const recorded = await this.inTurn(() => recordFor(subject, this.runner, { depth, bounds }));
    const record = recorded?.observations.record;
    // A run that was too long to trace would be so again.
    if (recorded !== undefined && record === undefined && bounds?.tracedEventsMax) this.kept.set(subject, depth, null);
    if (recorded === undefined || record === undefined) return undefined;
    // A command that finds all its explanations in the cache does without the parser.
    const [{ explainRun }, { rootCauseOf }] = [
      await import('../explain/explain-run.ts'),
      await import('./root-cause-of.ts'),
    ];
    const map = submission.sourceMap(plannedRun.test.entry.name);
    const full = explainRun(record, failure, depth === 'steps' ? { submission, map } : undefined, {
      hints: this.kept.hints,
    });
    if (full === undefined || failure === null) return full;
    const rootCause = rootCauseOf(failure, SourceFiles.of(submission), full);
    this.kept.set(subject, depth, { rootCause, hint: full.hint.text } satisfies ExplainedCause);
    if (depth !== 'steps') return full;
    this.kept.hold(subject, { full, run: recorded.run });
    await onExplained?.(subject, full, this.kept);
    return full;
  }

  /** The explanation of a failure with its statements. It is made anew unless it is among the latest ones. */
  async examined(subject: RunToExplain): Promise<Examined | undefined> {
    if (this.kept.held(subject) === undefined) await this.explain(subject, 'steps');
    return this.kept.held(subject);
  }

  close(): void {
    this.runner.close();
  }

  /** The runner makes one run at a time. The next one begins before the caller goes on, because an analysis blocks this thread. */
  protected async inTurn<Result>(task: () => Promise<Result>): Promise<Result> {
    const turn = this.#lastTurn.then(task);
    this.#lastTurn = turn.catch(() => undefined);
    return setImmediate(await turn);
  }
}
