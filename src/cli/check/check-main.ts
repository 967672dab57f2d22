/** The thread of `check-in-thread.ts`. */
import { parentPort, workerData } from 'node:worker_threads';
import { LabsError } from '../../base/errors.ts';
import type { ThreadAnswer, ThreadQuestion } from './check-in-thread.ts';
import { reportOn } from './run-check.ts';

async function answer({ file, options }: ThreadQuestion): Promise<ThreadAnswer> {
  try {
    return { report: await reportOn(file, options) };
  } catch (error) {
    if (!(error instanceof LabsError)) throw error;
    return { refusal: { code: error.code, message: error.message, hint: error.hint } };
  }
}

parentPort?.postMessage(await answer(workerData));
