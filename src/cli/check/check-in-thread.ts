import { once } from 'node:events';
import { totalmem } from 'node:os';
import { Worker } from 'node:worker_threads';
import { LabsError } from '../../base/errors.ts';
import { packagePath } from '../../base/package-path.ts';
import type { CheckFileOptions, Report } from './report.ts';

export interface ThreadQuestion {
  file: string;
  options: CheckFileOptions;
}

export type ThreadAnswer = { report: Report } | { refusal: Pick<LabsError, 'code' | 'message' | 'hint'> };

/** The share of the machine's memory that the heap may take. */
const HEAP_SHARE = 0.7;
/** Nearly all that a reader makes stays, so a large young generation saves copying. */
const YOUNG_MB = 192;

/**
 * Checks a large history in a thread. Node limits its own heap to 4 GB whatever the machine has, and aborts beyond that.
 * A thread gets the heap that it is given, and its end can be reported.
 *
 * @throws LabsError for a file that cannot be judged, and when the memory does not suffice.
 */
export async function checkInThread(question: ThreadQuestion): Promise<Report> {
  const machineBytes = Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
  const thread = new Worker(packagePath('dist', 'cli', 'check', 'check-main.js'), {
    workerData: question,
    stdin: question.file === '-',
    execArgv: [],
    resourceLimits: {
      maxOldGenerationSizeMb: (HEAP_SHARE * machineBytes) / 2 ** 20,
      maxYoungGenerationSizeMb: YOUNG_MB,
    },
  });
  if (thread.stdin !== null) process.stdin.pipe(thread.stdin);
  try {
    const [answer] = (await once(thread, 'message')) as [ThreadAnswer];
    if ('report' in answer) return answer.report;
    const { code, message, hint } = answer.refusal;
    throw new LabsError(code, message, hint === undefined ? {} : { hint });
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== 'ERR_WORKER_OUT_OF_MEMORY') throw cause;
    throw new LabsError('history-too-large', 'the history does not fit into the memory available to labs', {
      hint: 'a check takes up to ten times the size of the file: use a larger machine, or record a shorter test',
      cause,
    });
  } finally {
    if (thread.stdin !== null) process.stdin.destroy();
    await thread.terminate();
  }
}
