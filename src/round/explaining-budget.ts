import { residentMb, treeOf } from '../base/sandbox/process-tree.ts';
import { jobMemoryMb } from '../base/sandbox/sandbox.ts';
import { isBuilding } from '../base/share-cores.ts';
import { temporaryFolder } from '../base/temporary-folder.ts';
import { TestRunner, type TestRunnerOptions } from '../runner/execution/test-runner.ts';
import type { RunResult } from '../runner/verdict/run-result.ts';
import type { RunRecord } from '../testkit/lab-test/observed-run/run-record.ts';
import { AnalysisProcess, LimitMet, MEMORY_CHECK_MS } from './analysis-process.ts';
import type { Plan } from './plan/plan.ts';

/** A job has 500 MB (`usualJobs`), and memory still grows between two checks. Go's servers and compilers need more. */
const TYPESCRIPT_JOB_MB = 480;
/** The usual size of the command itself. If a large plan has made it larger, the explanations do not pay for that. */
const COMMAND_MB = 120;
/** Above this share of the memory, a process without work is ended. Below it, the time for a new one is saved. */
const CROWDED_SHARE = 0.85;
/** A process that has been killed needs a moment to give its memory back. */
const CHECKS_AFTER_KILL = 2;
/** A long native run takes a minute to analyse on a slow machine. */
const ANALYSIS_S = 180;

/** A repeated run, whose record is stored in a file. */
export interface Recorded {
  run: RunResult;
  record: RunRecord;
}

interface ExplainingRoom {
  limits: { memoryMb: number };
  jobs: number;
  isGo: boolean;
  /** Infinite outside of a container. */
  containerMb: number;
}

/** The memory that all processes of `labs ci` may have together while it explains. */
export function explainingMemoryMb({ limits, jobs, isGo, containerMb }: ExplainingRoom): number {
  const perJob = isGo ? jobMemoryMb(limits) : TYPESCRIPT_JOB_MB;
  return Math.floor(Math.min(jobs * perJob, containerMb));
}

/** An autograder has the memory of one job, however many cores its container shows. */
export function budgetFor({ settings, workspace }: Plan): ExplainingBudget {
  return new ExplainingBudget(
    explainingMemoryMb({
      limits: workspace.config.limits,
      jobs: settings.code.findCode ? 1 : settings.jobs,
      isGo: workspace.submission.language === 'Go',
      containerMb: (process.constrainedMemory() || Number.POSITIVE_INFINITY) / 2 ** 20,
    }),
  );
}

/**
 * Lends the two kinds of process that explaining needs, one that repeats runs and one that analyses them. They take turns, and
 * are held to one limit of memory together with this process. Only Linux tells their memory; elsewhere each heap has its limit.
 */
export class ExplainingBudget {
  /** The runs that were recorded with their statements, which the search for values needs again. */
  readonly records = new Map<string, Recorded>();
  readonly #memoryMb: number;
  #stop = new AbortController();
  #folder: string | undefined;
  #lent: { options: TestRunnerOptions; runner: TestRunner } | undefined;
  #analysis: AnalysisProcess | undefined;
  #isAnalysing = false;
  #checksToSkip = 0;

  constructor(memoryMb: number) {
    this.#memoryMb = memoryMb;
  }

  /** Aborts with a {@link LimitMet}. After the limit of memory, the next explanation gets a new signal. */
  get signal(): AbortSignal {
    return this.#stop.signal;
  }

  get recordsFolder(): string {
    this.#folder ??= temporaryFolder('labs-records-');
    return this.#folder;
  }

  /** Watches the time and the memory of all explanations of a round. */
  async spendOn<Result>(timeS: number, task: () => Promise<Result>): Promise<Result> {
    const timer = setTimeout(() => this.#abort(new LimitMet({ timeS })), 1_000 * timeS);
    // A log's marks may have left one behind.
    this.#endAnalysis();
    // The workers of the tests have been ended, but may not be gone yet.
    const earlier = new Set(treeOf(process.pid).slice(1));
    const surplusMb = Math.max(0, residentMb([process.pid]) - COMMAND_MB);
    const usedMb = () => residentMb(treeOf(process.pid).filter((pid) => !earlier.has(pid))) - surplusMb;
    const watch = setInterval(() => this.#checkMemory(usedMb()), MEMORY_CHECK_MS);
    try {
      return await task();
    } finally {
      clearTimeout(timer);
      clearInterval(watch);
      this.endRunner();
      this.#endAnalysis();
    }
  }

  /** The runner is good until the next analysis, or until another one is lent. */
  runnerFor(options: TestRunnerOptions): TestRunner {
    if (this.#lent?.options === options) return this.#lent.runner;
    this.endRunner();
    const runner = new TestRunner({ ...options, signal: this.signal, recordsFolder: this.recordsFolder });
    this.#lent = { options, runner };
    return runner;
  }

  endRunner(): void {
    this.#lent?.runner.close();
    this.#lent = undefined;
  }

  readonly analyse: AnalysisProcess['analyse'] = async (kind, request, map) => {
    if (this.#analysis?.hasEnded !== false)
      this.#analysis = new AnalysisProcess({ timeS: ANALYSIS_S, memoryMb: this.#memoryMb });
    this.#isAnalysing = true;
    return this.#analysis.analyse(kind, request, map).finally(() => {
      this.#isAnalysing = false;
    });
  };

  #endAnalysis(reason?: LimitMet): void {
    this.#analysis?.close(reason);
    this.#analysis = undefined;
  }

  #checkMemory(usedMb: number): void {
    if (this.#checksToSkip-- > 0) return;
    if (usedMb < CROWDED_SHARE * this.#memoryMb) return;
    if (this.#isAnalysing && this.#lent) this.endRunner();
    else if (!this.#isAnalysing && this.#analysis) this.#endAnalysis();
    // A build has limits of its own, as for the tests.
    else if (usedMb <= this.#memoryMb || isBuilding()) return;
    else this.#abortOne();
    this.#checksToSkip = CHECKS_AFTER_KILL;
  }

  #abortOne(): void {
    const isOutOfTime = this.signal.aborted;
    this.#abort(new LimitMet({ memoryMb: this.#memoryMb }));
    if (!isOutOfTime) this.#stop = new AbortController();
  }

  #abort(reason: LimitMet): void {
    this.#stop.abort(reason);
    this.endRunner();
    this.#endAnalysis(reason);
  }
}
