import { type ChildProcess, fork } from 'node:child_process';
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { childEnvironment } from '../base/child-environment.ts';
import { LITTLE_GARBAGE } from '../base/engine-options.ts';
import { packagePath } from '../base/package-path.ts';
import { residentMb } from '../base/sandbox/process-tree.ts';
import type { HintLevel } from '../failures/explain/hint-for.ts';
import type { Depth } from '../failures/explain/record-for.ts';
import type { SourceVersion } from '../failures/own-code/source-files.ts';
import type { Replay } from '../failures/prints/replay.ts';
import type { ExplainedCause } from '../failures/root-cause/explainer.ts';
import type { Observed } from '../runner/execution/worker-client.ts';
import type { StackMap } from '../runner/submission/stack-map.ts';
import type { RunResult } from '../runner/verdict/run-result.ts';
import type { Excerpt } from '../testkit/lab-test/excerpt.ts';
import type { LogEntry } from '../testkit/lab-test/observed-run/log-entry.ts';
import type { RunRecord } from '../testkit/lab-test/observed-run/run-record.ts';
import type { ExplainingLimit, RootCause } from '../testkit/lab-test/root-cause.ts';
import type { RunFailure } from '../testkit/lab-test/test-run.ts';

interface OfRun {
  failure: RunFailure | null;
  record: RunRecord;
  sources: SourceVersion;
  hints?: HintLevel | undefined;
}

/** The things that an {@link AnalysisProcess} can be asked. */
export interface Analyses {
  cause: { request: OfRun & { failure: RunFailure; depth: Depth }; answer: ExplainedCause };
  /** The causes that failures have without a repetition of their runs. */
  ownCauses: { request: { failures: readonly RunFailure[]; sources: SourceVersion }; answer: RootCause[] };
  /** Takes two requests, so that the process need not wait in between: the first answer names a replay, whose result is `probed`. */
  values: {
    request: OfRun & { failure: RunFailure; run: RunResult; inputs: string[]; probed?: Observed };
    answer: { replay?: Parameters<Replay['play']>; excerpts?: Excerpt[] | undefined };
  };
  /** The entries that a run's explanation adds to its log. */
  log: { request: OfRun; answer: LogEntry[] };
  page: { request: Omit<OfRun, 'hints'> & { token: string; title: string; isUnexplained?: boolean }; answer: string };
}

export interface AnalysisReply {
  answer?: unknown;
  error?: string;
}

/** Ends the work on an explanation. It is an `AbortError`, so that it can be the reason of a signal. */
export class LimitMet extends DOMException {
  readonly limit: ExplainingLimit;

  constructor(limit: ExplainingLimit) {
    super('an explanation has met its limit', 'AbortError');
    this.limit = limit;
  }
}

/** The cause of a failure whose explanation has met a limit. */
export function leftOutCause({ limit }: LimitMet, known: RootCause = { keys: [], lines: [] }): RootCause {
  return { ...known, leftOutAt: limit };
}

interface AnalysisLimits {
  timeS: number;
  memoryMb: number;
}

/** For a class. An honest submission needs about a second, and a tenth of this memory. */
const LIMITS: AnalysisLimits = { timeS: 30, memoryMb: 1_024 };
export const MEMORY_CHECK_MS = 50;

/** A new process needs about a second to warm up, so submissions share those that have no work. */
const idle: AnalysisProcess[] = [];

/**
 * Explains failures in a child process, because a submission's files and records may be slow or large to read. The process
 * ends at a limit, or else together with ours.
 */
export class AnalysisProcess {
  readonly #limits: AnalysisLimits;
  #child: ChildProcess | undefined;
  #current:
    | { map: StackMap | undefined; resolve(reply: AnalysisReply): void; reject(error: unknown): void }
    | undefined;
  #end: Error | undefined;

  constructor(limits: AnalysisLimits = LIMITS) {
    this.#limits = limits;
  }

  static borrow(): AnalysisProcess {
    const found = idle.pop() ?? new AnalysisProcess();
    return found.hasEnded ? AnalysisProcess.borrow() : found;
  }

  giveBack(): void {
    idle.push(this);
  }

  get hasEnded(): boolean {
    return this.#end !== undefined;
  }

  /**
   * Takes one request at a time. Resolves to undefined if the run cannot be read.
   *
   * @throws LimitMet at a limit, and another error if the analysis has failed.
   */
  async analyse<Kind extends keyof Analyses>(
    kind: Kind,
    request: Analyses[Kind]['request'],
    map?: StackMap,
  ): Promise<Analyses[Kind]['answer'] | undefined> {
    if (this.#end !== undefined) throw this.#end;
    const { timeS, memoryMb } = this.#limits;
    const child = (this.#child ??= this.#start());
    const timer = setTimeout(() => this.close(new LimitMet({ timeS })), 1_000 * timeS);
    // The limit of the heap does not cover the parser's memory.
    const watch = setInterval(() => {
      if (child.pid !== undefined && residentMb([child.pid]) > memoryMb) this.close(new LimitMet({ memoryMb }));
    }, MEMORY_CHECK_MS);
    try {
      const { answer, error } = await new Promise<AnalysisReply>((resolve, reject) => {
        this.#current = { map, resolve, reject };
        child.send({ kind, request });
      });
      if (error !== undefined) throw new Error(error);
      return answer as Analyses[Kind]['answer'] | undefined;
    } finally {
      clearTimeout(timer);
      clearInterval(watch);
    }
  }

  /** @param reason is thrown by the present analysis, and by all later ones. */
  close(reason: Error = new Error('the process of the analysis has ended')): void {
    this.#end ??= reason;
    this.#child?.kill('SIGKILL');
    this.#current?.reject(this.#end);
  }

  #start(): ChildProcess {
    const { memoryMb } = this.#limits;
    const child = fork(packagePath('dist', 'program', 'analysis-main.js'), {
      execArgv: [...LITTLE_GARBAGE, `--max-old-space-size=${memoryMb}`],
      env: childEnvironment(),
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'ignore', 'ipc', 'pipe', 'pipe'],
    });
    child.on('message', (reply: AnalysisReply) => this.#current?.resolve(reply));
    // V8 aborts when its heap is full, and the system kills a process when memory runs out.
    child.on('exit', (code, signal) =>
      this.close(signal !== null || code === 134 ? new LimitMet({ memoryMb }) : undefined),
    );
    // The pipes of a dying process fail before its exit tells the reason.
    child.on('error', (error) => (child.pid === undefined ? this.close(error) : child.kill('SIGKILL')));
    // A process that could not be started may have no pipes.
    const [questions, answers] = (child.stdio?.slice(4) ?? []) as (Socket | undefined)[];
    if (!questions || !answers) return child;
    const lines = createInterface(questions);
    for (const pipe of [lines, questions, answers]) pipe.on('error', () => child.kill('SIGKILL'));
    // Only the timer of an analysis keeps our process alive.
    for (const handle of [child, child.channel, questions, answers]) handle?.unref();
    // Only this process has the build, and so can map a stack.
    lines.on('line', (line) => {
      try {
        answers.write(`${JSON.stringify(this.#current?.map?.mapStack(JSON.parse(line) as string))}\n`);
      } catch (error) {
        this.close(error as Error);
      }
    });
    return child;
  }
}
