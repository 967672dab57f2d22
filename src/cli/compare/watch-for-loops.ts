import { Worker } from 'node:worker_threads';
import { packagePath } from '../../base/package-path.ts';

/** The task of the watchdog's thread. */
export interface LoopWatch {
  /** One number, which changes with every event. */
  progress: Int32Array;
  /** CPU time that one event may take. */
  stepCpuMs: number;
  /** The last words of the command. */
  message: string;
}

/**
 * Ends the command when an event of `run` never returns. Comparisons run in the command's own thread, so only another
 * thread can notice that.
 */
export async function watchForLoops<T>(
  watch: Omit<LoopWatch, 'progress'>,
  run: (onProgress: () => void) => Promise<T>,
): Promise<T> {
  const progress = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const workerData: LoopWatch = { ...watch, progress };
  const script = packagePath('dist', 'program', 'cli', 'compare', 'watchdog-main.cjs');
  const thread = new Worker(script, { workerData, execArgv: [] });
  try {
    return await run(() => void Atomics.add(progress, 0, 1));
  } finally {
    await thread.terminate();
  }
}
