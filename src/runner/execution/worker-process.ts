import { type ChildProcess, fork } from 'node:child_process';
import { writeSync } from 'node:fs';
import type { Readable } from 'node:stream';
import { childEnvironment } from '../../base/child-environment.ts';
import { LASTING_CODE, LITTLE_GARBAGE, profiling, SHORT_LIVED_CODE, YOUNG_GARBAGE } from '../../base/engine-options.ts';
import { EXIT } from '../../base/errors.ts';
import {
  brokenInstallation,
  lackedMemory,
  machineTrouble,
  scarcity,
  type Trouble,
  troubleIn,
} from '../../base/machine-trouble.ts';
import { packagePath } from '../../base/package-path.ts';
import { watchProcess } from '../../base/sandbox/process-tree.ts';
import {
  type FromWorker,
  type ProgressMessage,
  type RestMessage,
  WATCHDOG_FD,
  type WatchdogReport,
} from './messages.ts';

/** The end of a worker process that still had work. */
export interface WorkerDeath {
  /** Of the watchdog, if the watchdog ended the process. */
  report?: WatchdogReport;
  isOutOfMemory?: boolean;
  /** Exit code or signal, and the end of the process's standard error. */
  description: string;
  /** Present if the machine has ended it, and not its code. */
  trouble?: Trouble;
  /** True if somebody else has stopped or killed it. Another worker can do its work. */
  isInterrupted?: true;
}

export type Exchange<Answer> = { message: Answer } | { death: WorkerDeath };

export type OnProgress = (message: ProgressMessage) => void;

/** A worker process, of this command or of the background process. */
export interface Worker {
  /** Sends a message, and resolves to the answer. A worker has one message at a time. */
  exchange<Answer>(message: object, onProgress?: OnProgress): Promise<Exchange<Answer>>;
  /** Ends its use, also in the middle of an exchange. */
  close(): void;
}

export interface WorkerOptions {
  memoryMb: number;
  /** File descriptor, in this process, for the submission's console output. */
  consoleFd: number | undefined;
  /** The worker's program, in `dist/program`; absent: the one that makes runs. */
  script?: string;
  /** True if memory matters more than speed. */
  isLean?: boolean;
  /** True if it may run the student's code again after an edit. */
  outlivesEdits?: boolean;
}

/** A worker's first word to its parent. Until then, it has run no code but ours. */
const STARTED = 'started ';

const STDERR_KEPT_CHARS = 4_000;

/** Number of workers that are tried for one piece of work, if they are interrupted. */
export const WORKERS_MAX = 3;

export const INTERRUPTED: Trouble = {
  message: `${WORKERS_MAX} worker processes in a row were stopped or killed from outside`,
  hint: 'the system kills processes when it is out of memory: use fewer --jobs, end other programs, or use a larger machine',
  exitCode: EXIT.harness,
};

/** The parent's side of one worker process. */
export class WorkerProcess implements Worker {
  readonly #child: ChildProcess;
  #stderr = '';
  #watchdog = '';
  #receive: ((outcome: Exchange<unknown>) => void) | undefined;
  #onProgress: OnProgress | undefined;
  #death: WorkerDeath | undefined;
  #isClosed = false;

  constructor({ memoryMb, consoleFd, script = 'worker.cjs', isLean, outlivesEdits }: WorkerOptions) {
    const garbage = isLean ? LITTLE_GARBAGE : [...YOUNG_GARBAGE, ...(outlivesEdits ? LASTING_CODE : [])];
    this.#child = fork(packagePath('dist', 'program', script), [String(process.pid)], {
      execArgv: [...SHORT_LIVED_CODE, ...garbage, ...profiling(), `--max-old-space-size=${memoryMb}`],
      env: childEnvironment(),
      stdio: ['ignore', consoleFd ?? 'ignore', 'pipe', 'ipc', 'pipe'],
    });
    // A process that could not be started may have no pipes.
    this.#child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.#stderr = (this.#stderr + text).slice(-STDERR_KEPT_CHARS);
    });
    (this.#child.stdio?.[WATCHDOG_FD] as Readable | undefined)?.setEncoding('utf8').on('data', (text: string) => {
      this.#watchdog += text;
    });
    const die = (death: WorkerDeath) => this.#settle({ death: (this.#death ??= death) });
    this.#child.on('message', (message: FromWorker | ProgressMessage) =>
      'progress' in message ? this.#onProgress?.(message) : this.#settle({ message }),
    );
    this.#child.on('close', (code, signal) => die(this.#describeDeath(code, signal)));
    this.#child.on('error', (error) => {
      const trouble = machineTrouble(error)?.toJSON();
      die({ description: error.message, ...(trouble && { trouble }) });
    });
    watchProcess(
      this.#child,
      () => this.#child.kill('SIGKILL'),
      () => this.#receive !== undefined,
    );
  }

  exchange<Answer>(message: object, onProgress?: OnProgress): Promise<Exchange<Answer>> {
    if (this.#death !== undefined) return Promise.resolve({ death: this.#death });
    this.#onProgress = onProgress;
    return new Promise((resolve) => {
      this.#receive = resolve as (outcome: Exchange<unknown>) => void;
      // A process that cannot be reached is dying, or is killed now. The event 'close' then reports its end.
      if (this.#child.pid === undefined) return;
      this.#child.send(message, (error) => error === null || this.#child.kill('SIGKILL'));
    });
  }

  /** Sends a message that gets no answer. The next exchange shows whether the process has died. */
  tell(message: RestMessage): void {
    if (this.#child.connected) this.#child.send(message, () => {});
  }

  get isAlive(): boolean {
    return this.#death === undefined;
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    // A process that is killed writes no profile.
    if (profiling().length > 0 && this.#child.connected) this.#child.disconnect();
    else this.#child.kill('SIGKILL');
  }

  #settle(outcome: Exchange<unknown>): void {
    const receive = this.#receive;
    this.#receive = undefined;
    receive?.(outcome);
  }

  #describeDeath(code: number | null, signal: string | null): WorkerDeath {
    const how = signal === null ? `exit code ${code}` : `signal ${signal}`;
    // The process may have died in the middle of a line.
    const line = this.#watchdog.slice(STARTED.length).split('\n').at(-2);
    const said = line === undefined ? undefined : (JSON.parse(line) as WatchdogReport | { trouble: Trouble });
    const death = {
      isOutOfMemory: lackedMemory(this.#stderr) === 'heap',
      description: `the worker process ended with ${how}${this.#stderr === '' ? '' : `: ${this.#stderr.trim().slice(-600)}`}`,
    };
    if (said !== undefined) return 'trouble' in said ? { ...death, ...said } : { ...death, report: said };
    if (this.#isClosed) return death;
    if (signal === 'SIGKILL') return { ...death, trouble: scarcity() ?? INTERRUPTED, isInterrupted: true };
    const hasCrashed = signal !== null && !/heap limit/i.test(this.#stderr);
    const trouble = troubleIn(this.#stderr)?.toJSON() ?? (hasCrashed ? scarcity() : undefined);
    if (trouble !== undefined) return { ...death, trouble };
    if (signal !== null || this.#watchdog.startsWith(STARTED)) return death;
    const reason = /^\w*Error\b.*/m.exec(this.#stderr)?.[0] ?? death.description;
    return { ...death, trouble: brokenInstallation(reason).toJSON() };
  }
}

/** The worker's side: it tells the parent that it has started, and if a shortage or a missing file of ours ends it. */
export function reportTrouble(): void {
  writeSync(WATCHDOG_FD, STARTED);
  process.on('uncaughtExceptionMonitor', (error) => {
    // An error of the student's code is no instance of this realm's class.
    const lacksFile = error instanceof Error && 'code' in error && error.code === 'MODULE_NOT_FOUND';
    const trouble = lacksFile ? brokenInstallation(error.message) : machineTrouble(error);
    if (trouble !== undefined) writeSync(WATCHDOG_FD, `${JSON.stringify({ trouble })}\n`);
  });
}
