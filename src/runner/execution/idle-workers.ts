import type { Answer as ScriptAnswer } from '../../base/sandbox/sandboxed-script.ts';
import type { FromWorker } from './messages.ts';
import { type Exchange, type OnProgress, type Worker, type WorkerOptions, WorkerProcess } from './worker-process.ts';

/** The worker that somebody needs. */
export interface WorkerRequest {
  memoryMb: number;
  /** As in `WorkerOptions`. */
  script?: string;
  /** Names everything else that cannot change in a running worker. */
  key: string;
  /** Names the code to run. A worker that has it loaded is preferred. */
  code: string;
  /** True to refuse a worker that has had other code. If a new one has to start, it serves nobody else either. */
  isExclusive?: boolean | undefined;
}

/** Lends workers, whose nodes are trusted or in the sandbox. A worker that is closed goes back. */
export interface WorkerSource {
  /** The parent of the workers, if that is another process. */
  readonly pid?: number | undefined;
  /** The number of workers for runs that were idle when the source last looked; absent if it does not tell. */
  readonly idleCount?: number | undefined;
  take(request: WorkerRequest): Worker;
}

/** The part of any worker's message that decides whether the worker is kept if it is given back now. */
export interface MemoryNote {
  holdsMemory?: boolean;
}

/** Time for a run that nobody waits for to end. Its worker is killed then, and its optimised code is lost. */
const GRACE_MS = 300;
/** Time without work after which a worker ends, and gives its memory back. */
export const REST_MS = 10 * 60_000;

const GIVEN_BACK = { death: { description: 'the worker process was given back' } } as const;

/** True if a worker has answered with an error of its own, which earlier work may have caused. It is not used again. */
export function hasFailedItself(outcome: Exchange<unknown>): boolean {
  if ('death' in outcome) return false;
  const answer = outcome.message as FromWorker | ScriptAnswer;
  return 'error' in answer || ('run' in answer && answer.run.status === 'harness-error');
}

/** True for a worker which says so: it has stopped in the middle of a test binary, or its binary has used up the memory. */
function holdsMemory(outcome: Exchange<unknown>): boolean {
  return 'message' in outcome && (outcome.message as MemoryNote).holdsMemory === true;
}

type SharedOptions = Pick<WorkerOptions, 'outlivesEdits'>;

interface Idle {
  process: WorkerProcess;
  request: WorkerRequest;
  rest: NodeJS.Timeout;
}

/** Keeps worker processes between their uses. A new one spends half of a short part compiling the harness and Go's library. */
export class IdleWorkers implements WorkerSource {
  readonly #idleMax: number;
  readonly #options: SharedOptions;
  readonly #all = new Set<WorkerProcess>();
  /** The one that was used last is last. */
  #idle: Idle[] = [];
  /** Those that have had more than one code. */
  readonly #shared = new WeakSet<WorkerProcess>();
  #isClosed = false;

  /** @param idleMax number of idle workers of each script above which the oldest one ends. */
  constructor(idleMax: number, options: SharedOptions = {}) {
    this.#options = options;
    this.#idleMax = idleMax;
  }

  get idleCount(): number {
    return this.#idle.filter(({ request }) => request.script === undefined).length;
  }

  take(request: WorkerRequest): Worker {
    const idle = this.#takeIdle(request);
    const process = idle ?? new WorkerProcess({ ...request, ...this.#options, consoleFd: undefined });
    // It would displace a worker that has optimised much more of the harness.
    const isDisposable = request.isExclusive === true && idle === undefined;
    this.#all.add(process);
    if (this.#isClosed) process.close();
    let last: Promise<Exchange<unknown>> = Promise.resolve(GIVEN_BACK);
    let isLent = true;
    return {
      exchange: <Answer>(message: object, onProgress?: OnProgress): Promise<Exchange<Answer>> => {
        if (!isLent) return Promise.resolve(GIVEN_BACK);
        const answer = process.exchange<Answer>(message, onProgress);
        last = answer;
        return answer;
      },
      close: () => {
        if (!isLent) return;
        isLent = false;
        const impatience = setTimeout(() => process.close(), GRACE_MS);
        void last.then((outcome) => {
          clearTimeout(impatience);
          if (isDisposable || hasFailedItself(outcome) || holdsMemory(outcome)) this.#end(process);
          else this.#keep(process, request);
        });
      },
    };
  }

  /** Ends all workers, also those that are lent. */
  close(): void {
    this.#isClosed = true;
    for (const process of this.#all) this.#end(process);
  }

  #takeIdle({ memoryMb, script, key, code, isExclusive }: WorkerRequest): WorkerProcess | undefined {
    const fitting = this.#idle.filter(
      ({ request, process }) =>
        process.isAlive && request.memoryMb === memoryMb && request.script === script && request.key === key,
    );
    const same = fitting.filter(({ request }) => request.code === code);
    const chosen = isExclusive
      ? same.findLast(({ process }) => !this.#shared.has(process))
      : (same.at(-1) ?? fitting.at(-1));
    if (chosen === undefined) return undefined;
    if (chosen.request.code !== code) this.#shared.add(chosen.process);
    this.#wake(chosen.process);
    return chosen.process;
  }

  #keep(process: WorkerProcess, request: WorkerRequest): void {
    if (request.script === undefined) process.tell({ type: 'rest' });
    this.#idle.push({ process, request, rest: setTimeout(() => this.#end(process), REST_MS).unref() });
    if (this.#isClosed || !process.isAlive) this.#end(process);
    const alike = this.#idle.filter((each) => each.request.script === request.script);
    for (const surplus of alike.slice(0, -this.#idleMax)) this.#end(surplus.process);
  }

  #wake(process: WorkerProcess): void {
    clearTimeout(this.#idle.find((each) => each.process === process)?.rest);
    this.#idle = this.#idle.filter((each) => each.process !== process);
  }

  #end(process: WorkerProcess): void {
    this.#wake(process);
    this.#all.delete(process);
    process.close();
  }
}
