import { type Depth, type Failed, type RunToExplain, recordFor } from '../failures/explain/record-for.ts';
import type { Replay } from '../failures/prints/replay.ts';
import {
  causeBounds,
  type ExplainedCause,
  Explainer,
  type ExplainerOptions,
} from '../failures/root-cause/explainer.ts';
import { heldKeyOf } from '../failures/root-cause/kept-explanations.ts';
import { storeRecord } from '../runner/execution/record-file.ts';
import type { TestRunner } from '../runner/execution/test-runner.ts';
import type { Bounds } from '../runner/execution/work.ts';
import type { Observed } from '../runner/execution/worker-client.ts';
import type { Excerpt } from '../testkit/lab-test/excerpt.ts';
import type { LogEntry } from '../testkit/lab-test/observed-run/log-entry.ts';
import type { RootCause } from '../testkit/lab-test/root-cause.ts';
import type { RunFailure } from '../testkit/lab-test/test-run.ts';
import { type Analyses, LimitMet, leftOutCause } from './analysis-process.ts';
import type { ExplainingBudget, Recorded } from './explaining-budget.ts';

/** Explains as an {@link Explainer} does, but in other processes and within a budget. This process reads no record and no source. */
export class LimitedExplainer extends Explainer {
  readonly #budget: ExplainingBudget;

  constructor(options: ExplainerOptions, budget: ExplainingBudget) {
    super(options);
    this.#budget = budget;
  }

  override get runner(): TestRunner {
    return this.#budget.runnerFor(this.options);
  }

  /** At a limit, the cause says so, and has only what the failure itself shows. */
  override async causeOf(subject: Failed, depth: Depth): Promise<ExplainedCause | undefined> {
    const { failure } = subject;
    const kept = this.kept.get<ExplainedCause | null>(subject, depth);
    if (kept !== undefined) return kept ?? undefined;
    return this.inTurn(async () => {
      try {
        const recorded = await this.#record(subject, depth, causeBounds(subject));
        if (recorded === undefined) return undefined;
        if (depth === 'steps') this.#budget.records.set(heldKeyOf(subject), recorded);
        const cause = await this.#analyse('cause', subject, { ...this.#about(recorded), failure, depth });
        if (cause !== undefined) this.kept.set(subject, depth, cause);
        return cause;
      } catch (error) {
        if (!(error instanceof LimitMet)) throw error;
        const [own] = await this.ownCauses([failure]);
        return { hint: failure.hint, rootCause: leftOutCause(error, own) };
      }
    });
  }

  override async ownCauses(failures: readonly RunFailure[]): Promise<RootCause[]> {
    if (failures.length === 0) return [];
    try {
      return (await this.#budget.analyse('ownCauses', { failures, sources: this.#sources })) ?? [];
    } catch (error) {
      if (!(error instanceof LimitMet)) throw error;
      return failures.map(() => leftOutCause(error));
    }
  }

  /** The excerpts of a cause with the values of their operands. @throws LimitMet */
  async excerptsWithValues(subject: Failed, play: Replay['play']): Promise<Excerpt[] | undefined> {
    const recorded = this.#budget.records.get(heldKeyOf(subject)) ?? (await this.#record(subject, 'steps'));
    if (recorded === undefined) return undefined;
    const { inputs } = this.options.submission;
    const request = { ...this.#about(recorded), failure: subject.failure, run: recorded.run, inputs };
    const { replay } = (await this.#analyse('values', subject, request)) ?? {};
    if (replay === undefined) return undefined;
    this.#budget.endRunner();
    const probed = this.#stored(await play(...replay));
    return (await this.#analyse('values', subject, { ...request, probed }))?.excerpts;
  }

  /** The entries that an explanation adds to the log of its run. @throws LimitMet */
  async logOf(subject: RunToExplain, bounds?: Bounds): Promise<LogEntry[] | undefined> {
    const recorded = await this.#record(subject, 'steps', bounds);
    return recorded && this.#analyse('log', subject, { ...this.#about(recorded), failure: subject.failure });
  }

  override close(): void {
    this.#budget.endRunner();
  }

  async #record(subject: RunToExplain, depth: Depth, bounds?: Bounds): Promise<Recorded | undefined> {
    const observed = await recordFor(subject, this.runner, { depth, bounds });
    const record = observed && this.#stored(observed).observations.record;
    return record && { run: observed.run, record };
  }

  /** Only the workers of ports store their records themselves. */
  #stored({ run, observations: { record } }: Observed): Observed {
    return { run, observations: record ? { record: storeRecord(record, this.#budget.recordsFolder) } : {} };
  }

  get #sources(): Analyses['ownCauses']['request']['sources'] {
    const { folder, texts, showFrom } = this.options.submission;
    return { folder, texts, showFrom };
  }

  #about({ record }: Recorded): Omit<Analyses['log']['request'], 'failure'> {
    return { record, sources: this.#sources, hints: this.kept.hints };
  }

  #analyse<Kind extends keyof Analyses>(
    kind: Kind,
    { plannedRun }: RunToExplain,
    request: Analyses[Kind]['request'],
  ): Promise<Analyses[Kind]['answer'] | undefined> {
    return this.#budget.analyse(kind, request, this.options.submission.sourceMap(plannedRun.test.entry.name));
  }
}
