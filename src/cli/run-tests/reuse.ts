import { BackgroundWorkers } from '../../execution/background/background-workers.ts';
import { socketPath } from '../../execution/background/socket-path.ts';
import { compileInWorker } from '../../execution/compile-in-worker.ts';
import { IdleWorkers, type WorkerSource } from '../../execution/idle-workers.ts';
import { allowsCache, allowsReuse } from '../../plan/allows-cache.ts';
import type { TestOptions } from '../../plan/options.ts';
import { parseJobs } from '../../plan/parse-count.ts';
import { planReports } from '../../plan/plan-reports.ts';
import type { LoadOptions } from '../../submission/submission.ts';

/** The work of earlier runs that a command uses. Sandboxed and verbose runs use none of it (`TestRunner`). */
export interface Reuse {
  workers: WorkerSource;
  usesCache: boolean;
  compile?: LoadOptions['compile'];
}

/** The other formats are for graders and for CI. */
const OWN_FORMATS = ['text', 'list', 'json'];

/** Runs a task with workers that last as long as it does, or with those of the background process. */
export async function withReuse<Result>(
  options: TestOptions,
  task: (reuse: Reuse) => Promise<Result>,
): Promise<Result> {
  const { reporter, files } = planReports(options);
  const isPlain =
    !options.isReplay &&
    [reporter, ...files.map(({ format }) => format)].every(({ name }) => OWN_FORMATS.includes(name));
  const own = new IdleWorkers(parseJobs(options.jobs));
  const path = isPlain && options.background && allowsReuse() ? socketPath() : undefined;
  try {
    const usesCache = isPlain && allowsCache(options);
    if (path === undefined) return await task({ workers: own, usesCache });
    const workers = new BackgroundWorkers(path, own);
    return await task({ workers, usesCache, compile: (request) => compileInWorker(workers, request) });
  } finally {
    own.close();
  }
}
