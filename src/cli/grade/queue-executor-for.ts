import { createHash } from 'node:crypto';
import { hostname } from 'node:os';
import { join } from 'node:path';
import type { Executor } from '../../class/executors/executor.ts';
import { CodeStore } from '../../class/queue/code-store.ts';
import { connect, loadQueuePackages, withoutPassword } from '../../class/queue/connect.ts';
import { QueueExecutor } from '../../class/queue/queue-executor.ts';
import { queueName, type UnitJob, type UnitJobResult } from '../../class/queue/unit-job.ts';
import { courseOfSpec } from '../../class/record/grade-spec.ts';
import type { RunFolder } from '../../class/run/run-folder.ts';

/** Makes an executor that grades by way of a queue. Its `close` also ends the connection. */
export async function queueExecutorFor(folder: RunFolder, redis: string): Promise<Executor> {
  const shown = withoutPassword(redis);
  const packages = await loadQueuePackages();
  const connection = await connect(packages, redis);
  const queue = new packages.bullmq.Queue<UnitJob, UnitJobResult>(queueName(), { connection });
  const { limits, entries, host, edition = 1, suite, strict, race, raceSeed } = folder.spec;
  const executor = new QueueExecutor({
    queue,
    code: new CodeStore(connection),
    spec: {
      limits,
      entries,
      host,
      edition,
      courseId: courseOfSpec(folder.spec).id,
      ...(suite && { suite }),
      ...(strict && { strict }),
      ...(race && { race }),
      ...(raceSeed !== undefined && { raceSeed }),
    },
    folderOf: (digest) => join(folder.codeFolder, digest),
    runKey: createHash('sha256').update(`${hostname()}\n${folder.path}`).digest('hex').slice(0, 12),
    onNoWorkers: () =>
      console.error(`no worker is connected to ${shown}: start \`labs worker --redis ${shown}\` somewhere`),
  });
  return {
    run: (units, onResult) => executor.run(units, onResult),
    async close() {
      await executor.close();
      await queue.close();
      connection.disconnect();
    },
  };
}
