import { type Answer, resultOf } from '../../../base/sandbox/sandboxed-script.ts';
import type { WorkerSource } from '../../../runner/execution/idle-workers.ts';
import { compileGo } from './compile.ts';
import type { Compiled, CompileRequest } from './compile-request.ts';

export interface CompileMessage {
  request: CompileRequest;
  folder: string;
}

const MEMORY_MB = 1_024;

/** Does the work of {@link compileGo} in a borrowed worker, or in this process if that worker fails. */
export async function compileInWorker(workers: WorkerSource, request: CompileRequest): Promise<Compiled> {
  // A worker remembers the patched library of its toolchain.
  const key = `${request.toolchain.identity} ${request.libraryStem}`;
  const worker = workers.take({ memoryMb: MEMORY_MB, script: 'compile-worker.cjs', key, code: '' });
  const outcome = await worker.exchange<Answer>({ request, folder: process.cwd() } satisfies CompileMessage);
  worker.close();
  if ('death' in outcome || 'error' in outcome.message) return compileGo(request);
  return resultOf(outcome.message) as Compiled;
}
