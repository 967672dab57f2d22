import { IdleWorkers, type WorkerSource } from '../src/runner/execution/idle-workers.ts';
import { usualJobs } from '../src/runner/execution/usual-jobs.ts';

/** `tests/cli/in-process.ts` redirects this method to the shared workers. */
const { take } = IdleWorkers.prototype;

let idle: IdleWorkers | undefined;

/**
 * Worker processes that the tests of one file share, as a user's commands share those of the background process. Starting
 * and warming up a worker takes longer than most runs.
 */
export const sharedWorkers: WorkerSource = {
  take: (request) => take.call((idle ??= new IdleWorkers(usualJobs())), request),
};

export function closeSharedWorkers(): void {
  idle?.close();
  idle = undefined;
}
