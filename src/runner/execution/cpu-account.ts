/**
 * Each unit of a run's work (`workOf`) adds this to its limit of CPU time, and so pays for the simulator, the pipes of the sandbox and
 * Go's runtime. These take 5 to 30 µs. So code that only has many events meets its counted budget, and never this limit.
 */
const MS_PER_WORK = 0.05;

/** The kernel's limit is only a fallback for the watchdog, so it is higher than any budget can make the watchdog's. */
export const KERNEL_EXTRA_S = 3_600;

/** The CPU time that each process has used in one run, from the watchdog's samples. */
export class CpuAccount {
  readonly #limitMs: number;
  readonly #usedMs = new Map<number, number>();
  readonly #lastMs = new Map<number, number>();

  constructor(cpuS: number) {
    this.#limitMs = 1_000 * cpuS;
  }

  /** @param cpuMs all that the process has used since its start. */
  sample(pid: number, cpuMs: number): void {
    const sinceMs = Math.max(0, cpuMs - (this.#lastMs.get(pid) ?? cpuMs));
    this.#usedMs.set(pid, (this.#usedMs.get(pid) ?? 0) + sinceMs);
    this.#lastMs.set(pid, cpuMs);
  }

  /** The process does something else than the run, so the time until its next sample does not count. */
  pause(pid: number): void {
    this.#lastMs.delete(pid);
  }

  isUsedUp(pid: number, work: number): boolean {
    return (this.#usedMs.get(pid) ?? 0) >= this.#limitMs + work * MS_PER_WORK;
  }
}
