import { compileInWorker } from '../languages/go/build/compile-in-worker.ts';
import { BackgroundWorkers } from '../runner/execution/background/background-workers.ts';
import { socketPath } from '../runner/execution/background/socket-path.ts';
import { IdleWorkers, type WorkerSource } from '../runner/execution/idle-workers.ts';
import type { LoadOptions } from '../runner/submission/submission.ts';
import type { Settings } from './plan/settings.ts';

/** The work of earlier runs that a command uses. Sandboxed and verbose runs use none of it (`TestRunner`). */
export interface Reuse {
  workers: WorkerSource;
  usesCache: boolean;
  compile?: LoadOptions['compile'];
}

/** Runs a task with workers that last as long as it does, or with those of the background process. */
export async function withReuse<Result>(
  { jobs, reuse }: Pick<Settings, 'jobs' | 'reuse'>,
  task: (reuse: Reuse) => Promise<Result>,
): Promise<Result> {
  const own = new IdleWorkers(jobs);
  const path = reuse.workers ? socketPath() : undefined;
  try {
    const usesCache = reuse.results;
    if (path === undefined) return await task({ workers: own, usesCache });
    const workers = new BackgroundWorkers(path, own);
    return await task({ workers, usesCache, compile: (request) => compileInWorker(workers, request) });
  } finally {
    own.close();
  }
}
