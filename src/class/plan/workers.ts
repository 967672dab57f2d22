import { join } from 'node:path';
import { noEffect } from '../../base/print-notes.ts';
import { parseJobs } from '../../round/plan/parse-count.ts';
import { requireIsolation } from '../../runner/execution/isolation.ts';
import type { ProcessIsolation } from '../../runner/execution/messages.ts';
import type { Executor } from '../executors/executor.ts';
import { LocalExecutor } from '../executors/local-executor.ts';
import { Connection } from '../queue/connect.ts';
import { QueueExecutor } from '../queue/queue-executor.ts';
import type { GradeSpec } from '../record/grade-spec.ts';
import type { RunFolder } from '../run/run-folder.ts';
import type { ClassOptions } from './grade-options.ts';

/** Where the tests of a class run. */
export interface Workers {
  /** The address of a queue; undefined for processes of this machine. */
  redis: string | undefined;
  /** The number of processes on this machine. */
  jobs: number;
  allowsWeakerSandbox: boolean;
}

/** With a queue, this machine only reads the submissions, in the best sandbox that it has. */
export function planWorkers({ redis, jobs, allowWeakerSandbox }: ClassOptions): { workers: Workers; notes: string[] } {
  if (redis === undefined)
    return { workers: { redis, jobs: parseJobs(jobs), allowsWeakerSandbox: allowWeakerSandbox ?? false }, notes: [] };
  const reason = 'with --redis: give it to `labs worker`';
  return {
    workers: { redis, jobs: parseJobs(undefined), allowsWeakerSandbox: true },
    notes: [...noEffect(jobs, '--jobs', reason), ...noEffect(allowWeakerSandbox, '--allow-weaker-sandbox', reason)],
  };
}

/**
 * The isolation in which this machine reads, builds and runs submissions.
 *
 * @throws LabsError when the sandbox lacks something, unless that is allowed.
 */
export function isolationFor({ limits, host }: GradeSpec, { allowsWeakerSandbox }: Workers): ProcessIsolation {
  return requireIsolation({ limits, isStrict: host === 'process-per-node', allowWeaker: allowsWeakerSandbox });
}

/** The executor of a class run: processes of this machine, or the workers of a queue. */
export async function executorFor(
  folder: Pick<RunFolder, 'spec' | 'codeFolder' | 'path'> & { isTrial?: boolean },
  workers: Workers,
  goVersion: string | undefined,
): Promise<Executor> {
  const { spec, path: runPath, isTrial = false } = folder;
  const folderOf = (digest: string) => join(folder.codeFolder, digest);
  if (workers.redis === undefined)
    return new LocalExecutor({ spec, folderOf, jobs: workers.jobs, isolation: isolationFor(spec, workers) });
  const connection = await Connection.open(workers.redis);
  const onTrouble = (sentence: string) => console.error(sentence);
  return new QueueExecutor({ connection, spec, folderOf, runPath, isTrial, goVersion, onTrouble });
}
