import { profiling } from '../../base/engine-options.ts';
import { BackgroundWorkers } from '../../execution/background/background-workers.ts';
import { socketPath } from '../../execution/background/socket-path.ts';
import { IdleWorkers, type WorkerSource } from '../../execution/idle-workers.ts';
import { parseJobs } from '../parse-count.ts';
import { planReports } from '../reports.ts';
import type { TestOptions } from './test-options.ts';

/** The work of earlier runs that a command uses. Sandboxed and verbose runs use none of it (`CellRunner`). */
export interface Reuse {
  workers: WorkerSource;
  usesCache: boolean;
}

/** The other formats are for graders and for CI. */
const OWN_FORMATS = ['text', 'json'];

/** Runs a task with workers that last as long as it does, or with those of the background process. */
export async function withReuse<Result>(
  options: TestOptions,
  task: (reuse: Reuse) => Promise<Result>,
): Promise<Result> {
  const { reporter, files } = planReports(options);
  const isPlain =
    !options.isReplay &&
    ['', '0', 'false'].includes(process.env.CI ?? '') &&
    profiling().length === 0 &&
    [reporter, ...files.map(({ format }) => format)].every(({ name }) => OWN_FORMATS.includes(name));
  const own = new IdleWorkers(parseJobs(options.jobs));
  const path = isPlain && options.background ? socketPath() : undefined;
  try {
    const workers = path === undefined ? own : new BackgroundWorkers(path, own);
    return await task({ workers, usesCache: isPlain && options.cache === true });
  } finally {
    own.close();
  }
}
