import type { WorkerIdentity } from './unit-job.ts';

/** A job on which this many workers have failed is taken to be the cause itself. */
const WORKERS_PER_JOB_MAX = 3;
/** A worker is broken once others have done what it failed at, for this many submissions in a row. One may be hostile. */
const SUBMISSIONS_MAX = 2;

interface Fault {
  worker: WorkerIdentity;
  reason: string;
}

/**
 * A grader's account of the workers that could not run a job. A fault does not show whether the worker or the job is to blame,
 * but the same job on another worker does.
 */
export class WorkerFaults {
  /** By the job's id. */
  readonly #faults = new Map<string, Fault[]>();
  /** A worker's id → the submissions that it has failed at and others have not, since its last result. */
  readonly #refuted = new Map<string, Set<string>>();
  readonly #broken = new Set<string>();

  /** The ids of the workers that have failed at a job, and must leave it to others. */
  failedAt(jobId: string): string[] {
    return (this.#faults.get(jobId) ?? []).map(({ worker }) => worker.id);
  }

  add(jobId: string, fault: Fault): void {
    this.#faults.set(jobId, [...(this.#faults.get(jobId) ?? []), fault]);
  }

  markBroken({ id }: WorkerIdentity): void {
    this.#broken.add(id);
  }

  isBroken({ id }: WorkerIdentity): boolean {
    return this.#broken.has(id);
  }

  /** True if a job's fault stands, because no further worker should try it. The faults of broken workers prove nothing. */
  isFinal(jobId: string, able: readonly WorkerIdentity[]): boolean {
    const failed = [...new Set(this.failedAt(jobId))].filter((id) => !this.#broken.has(id));
    const others = able.filter((worker) => !this.isBroken(worker) && !failed.includes(worker.id));
    return failed.length >= WORKERS_PER_JOB_MAX || (failed.length > 0 && others.length === 0);
  }

  /** Notes that a worker has done a job. Returns the faults of the workers that this shows to be broken. */
  settle(jobId: string, submission: string, by: WorkerIdentity): Fault[] {
    const faults = this.#faults.get(jobId) ?? [];
    this.#faults.delete(jobId);
    this.#refuted.delete(by.id);
    return faults.filter(({ worker: { id } }) => {
      const submissions = (this.#refuted.get(id) ?? new Set()).add(submission);
      this.#refuted.set(id, submissions);
      return submissions.size >= SUBMISSIONS_MAX;
    });
  }
}
