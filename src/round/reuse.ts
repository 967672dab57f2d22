import type { Answer } from '../base/sandbox/sandboxed-script.ts';
import { BackgroundWorkers } from '../runner/execution/background/background-workers.ts';
import { socketPath } from '../runner/execution/background/socket-path.ts';
import { IdleWorkers, type WorkerSource } from '../runner/execution/idle-workers.ts';
import type { AskWorker } from '../runner/submission/build-form.ts';
import type { Settings } from './plan/settings.ts';

/** The work of earlier runs that a command uses. Sandboxed and verbose runs use none of it (`TestRunner`). */
export interface Reuse {
  workers: WorkerSource;
  usesCache: boolean;
  askWorker?: AskWorker;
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
    return await task({ workers, usesCache, askWorker: askerOf(workers) });
  } finally {
    own.close();
  }
}

function askerOf(workers: WorkerSource): AskWorker {
  return async (request, message) => {
    const worker = workers.take({ ...request, code: '' });
    const outcome = await worker.exchange<Answer>(message);
    worker.close();
    return 'death' in outcome ? undefined : outcome.message;
  };
}
