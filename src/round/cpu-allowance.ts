import { treeOf, usageOf } from '../base/sandbox/process-tree.ts';
import { isBuilding } from '../base/share-cores.ts';

const TICK_MS = 250;

type Workers = { readonly pid?: number | undefined } | undefined;

/** The CPU time that some tasks may take together. Builds do not count, because later commands reuse them. */
export class CpuAllowance {
  readonly #spent = new AbortController();
  readonly #clock: () => number;
  #limitMs: number;
  #usedMs = 0;

  /** @param clock tells the CPU time that has been used so far, in ms. */
  constructor(ms: number, clock: () => number) {
    this.#limitMs = ms;
    this.#clock = clock;
  }

  /** Aborts when the time is used up. */
  get signal(): AbortSignal {
    return this.#spent.signal;
  }

  lacks(ms: number): boolean {
    return this.#usedMs + ms > this.#limitMs;
  }

  /** Lowers the limit, which includes the time that is used already. Only further work aborts the signal. */
  limitTo(ms: number): void {
    this.#limitMs = ms;
  }

  giveUp(): void {
    this.#spent.abort();
  }

  async spendOn<Result>(task: () => Promise<Result>): Promise<Result> {
    let lastMs = this.#clock();
    const timer = setInterval(() => {
      const nowMs = this.#clock();
      if (!isBuilding()) this.#usedMs += Math.max(0, nowMs - lastMs);
      lastMs = nowMs;
      if (this.lacks(0)) this.giveUp();
    }, TICK_MS);
    return task().finally(() => clearInterval(timer));
  }
}

/**
 * The CPU time of this process, its children and its borrowed workers. Only Linux tells that, so elsewhere real time stands in.
 *
 * @param others tells the number of runs that go on beside the timed task. Each is taken to use as much as the task.
 */
export function cpuClock(workers: Workers, others: () => number): () => number {
  if (process.platform !== 'linux') return () => performance.now();
  return sharedClock(usageClock(workers), others);
}

export function sharedClock(clock: () => number, others: () => number): () => number {
  let lastMs: number | undefined;
  let ownMs = 0;
  return () => {
    const nowMs = clock();
    ownMs += (nowMs - (lastMs ?? nowMs)) / (1 + others());
    lastMs = nowMs;
    return ownMs;
  };
}

function usageClock(workers: Workers): () => number {
  let borrowedAtMs: number | undefined;
  return () => {
    const ownMs = usageOf(process.pid).cpuMs;
    const pid = workers?.pid;
    // This command may have started the background process itself.
    if (pid === undefined || treeOf(process.pid).includes(pid)) return ownMs;
    const borrowedMs = usageOf(pid).cpuMs;
    borrowedAtMs ??= borrowedMs;
    return ownMs + borrowedMs - borrowedAtMs;
  };
}
