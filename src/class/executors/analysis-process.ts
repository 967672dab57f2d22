import { type ChildProcess, fork } from 'node:child_process';
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { childEnvironment } from '../../base/child-environment.ts';
import { packagePath } from '../../base/package-path.ts';
import type { HintLevel } from '../../failures/explain/hint-for.ts';
import type { SourceVersion } from '../../failures/own-code/source-files.ts';
import type { StackMap } from '../../submission/stack-map.ts';
import type { RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';

export interface AnalysisRequest {
  failure: RunFailure;
  /** Undefined for a run that has not been repeated. */
  record: RunRecord | undefined;
  /** Undefined if only the hint is wanted. */
  code: { sources: SourceVersion; hints: HintLevel | undefined } | undefined;
}

export type Analysis = Pick<RunFailure, 'hint' | 'rootCause'>;

/** An honest submission needs about a second, and a tenth of this memory. */
const LIMITS = { timeMs: 30_000, memoryMb: 1_024 };

/** A new process needs about a second to warm up, so submissions share those that have no work. */
const idle: AnalysisProcess[] = [];

/**
 * Explains failures in a child process, because a submission's files and records may be made to be slow or large to read. The process
 * ends at a limit, or else together with ours.
 */
export class AnalysisProcess {
  readonly #limits: typeof LIMITS;
  #child: ChildProcess | undefined;
  #current: { map: StackMap; resolve(analysis: Analysis | undefined): void } | undefined;
  #hasEnded = false;

  constructor(limits: typeof LIMITS = LIMITS) {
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
    return this.#hasEnded;
  }

  /** Takes one request at a time. Resolves to undefined if the failure cannot be explained. */
  async analyse(request: AnalysisRequest, map: StackMap): Promise<Analysis | undefined> {
    if (this.#hasEnded) return undefined;
    const child = (this.#child ??= this.#start());
    const timer = setTimeout(() => this.close(), this.#limits.timeMs);
    return new Promise<Analysis | undefined>((resolve) => {
      this.#current = { map, resolve };
      child.send(request);
    }).finally(() => clearTimeout(timer));
  }

  close(): void {
    this.#hasEnded = true;
    this.#child?.kill('SIGKILL');
    this.#current?.resolve(undefined);
  }

  #start(): ChildProcess {
    const child = fork(packagePath('dist', 'program', 'class', 'executors', 'analysis-main.js'), {
      execArgv: [`--max-old-space-size=${this.#limits.memoryMb}`],
      env: childEnvironment(),
      serialization: 'advanced',
      stdio: ['pipe', 'pipe', 'ignore', 'ipc'],
    });
    const close = (): void => this.close();
    child.on('message', ({ analysis }: { analysis?: Analysis }) => this.#current?.resolve(analysis));
    child.on('exit', close).on('error', close);
    // A process that could not be started may have no pipes.
    const { stdin, stdout } = child;
    if (!stdin || !stdout) return child;
    stdin.on('error', close);
    // Only the timer of an analysis keeps our process alive.
    for (const handle of [child, child.channel, stdin as Socket, stdout as Socket]) handle?.unref();
    // Only this process has the build, and so can map a stack.
    createInterface(stdout).on('line', (line) => {
      try {
        stdin.write(`${JSON.stringify(this.#current?.map.mapStack(JSON.parse(line) as string))}\n`);
      } catch {
        close();
      }
    });
    return child;
  }
}
