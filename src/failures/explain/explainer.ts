import type { PlannedRun } from '../../execution/plan.ts';
import type { RunResult } from '../../execution/run-result.ts';
import { TestRunner, type TestRunnerOptions } from '../../execution/test-runner.ts';
import { promptReplication } from '../../testkit/key-value/properties.ts';
import type { RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { RootCause } from '../../testkit/lab-test/root-cause.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import { SourceFiles } from '../own-code/source-files.ts';
import type { FullExplanation } from './explain-run.ts';
import { KeptExplanations } from './kept-explanations.ts';

/** A run with one of its failures or findings; null for a run that has passed. */
export interface RunToExplain {
  plannedRun: PlannedRun;
  run: RunResult;
  failure: RunFailure | null;
}

/** The part of an explanation that a report shows. */
export interface ExplainedCause {
  rootCause: RootCause;
  hint: string;
}

/** With `events`, a run is recorded without its statements and variables. */
export type Depth = 'steps' | 'events';

export interface ExplainerOptions extends TestRunnerOptions {
  /** True to share explanations with other commands, through the cache. */
  keeps?: boolean;
  /** Hears of each new explanation of a failure that has its statements. */
  onExplained?: (subject: RunToExplain, full: FullExplanation, kept: KeptExplanations) => Promise<void>;
}

/** A record goes on for so many events after the last one that a failure names, so that concurrent operations can end. */
const MARGIN_EVENTS = 500;

/**
 * The event at which the record for an explanation can end; undefined if it needs the whole run. A wrong result is often
 * noticed long after it was returned, and slow operations are slow from the start. A hang shows only at the end.
 */
export function lastEventFor({ plannedRun, run, failure }: RunToExplain): number | undefined {
  if (failure === null || failure.evidence.length === 0 || plannedRun.test.original) return undefined;
  const isOfSpeed = failure.kind === 'performance' && failure.property === promptReplication.name;
  if (failure.kind !== 'safety' && !isOfSpeed) return undefined;
  const last = Math.max(...failure.evidence.map(({ event }) => event)) + MARGIN_EVENTS;
  return last + MARGIN_EVENTS < run.events ? last : undefined;
}

/** The race detector changes no run, and the failure has its results already. */
export function unwatched({ seeksRaces: _, ...plannedRun }: PlannedRun): PlannedRun {
  return plannedRun;
}

/** Repeats as much of a run as its explanation needs. Undefined if it is not the same run. */
export async function recordFor(
  subject: RunToExplain,
  depth: Depth,
  runner: TestRunner,
): Promise<RunRecord | undefined> {
  const events = lastEventFor(subject);
  const { run, observations } = await runner.run(unwatched(subject.plannedRun), depth, { events });
  const isSame = events === undefined ? run.digest === subject.run.digest : run.events >= events;
  return isSame ? observations.record : undefined;
}

/** Repeats runs, and explains each failure once. */
export class Explainer {
  readonly options: ExplainerOptions;
  readonly runner: TestRunner;
  readonly kept: KeptExplanations;

  constructor(options: ExplainerOptions) {
    this.options = options;
    this.runner = new TestRunner(options);
    this.kept = new KeptExplanations(options.submission, options.keeps === true);
  }

  /** Undefined if the run cannot be repeated or read. */
  async causeOf(subject: RunToExplain, depth: Depth): Promise<ExplainedCause | undefined> {
    if (this.kept.get(subject, depth) === undefined) await this.explain(subject, depth);
    return this.kept.get(subject, depth);
  }

  /** Explains a run anew, and keeps its cause. */
  async explain(subject: RunToExplain, depth: Depth): Promise<FullExplanation | undefined> {
    const { submission, onExplained } = this.options;
    const { plannedRun, failure } = subject;
    const record = await recordFor(subject, depth, this.runner);
    if (record === undefined) return undefined;
    // A command that finds all its explanations in the cache does without the parser.
    const [{ explainRun }, { rootCauseOf }] = [await import('./explain-run.ts'), await import('./root-cause-of.ts')];
    const map = submission.sourceMap(plannedRun.test.entry.name);
    const full = explainRun(record, failure, depth === 'steps' ? { submission, map } : undefined);
    if (full === undefined || failure === null) return full;
    const rootCause = rootCauseOf(failure, new SourceFiles(submission.folder), full);
    this.kept.set(subject, depth, { rootCause, hint: full.hint } satisfies ExplainedCause);
    if (depth === 'steps') await onExplained?.(subject, full, this.kept);
    return full;
  }

  close(): void {
    this.runner.close();
  }
}
