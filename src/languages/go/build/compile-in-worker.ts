import { resultOf } from '../../../base/sandbox/sandboxed-script.ts';
import type { AskWorker } from '../../../runner/submission/build-form.ts';
import { compileGo } from './compile.ts';
import type { Compiled, CompileRequest } from './compile-request.ts';

export interface CompileMessage {
  request: CompileRequest;
  folder: string;
}

const MEMORY_MB = 1_024;

/** Does the work of {@link compileGo} in a borrowed worker, or in this process if that worker fails. */
export async function compileInWorker(askWorker: AskWorker, request: CompileRequest): Promise<Compiled> {
  // A worker remembers the patched library of its toolchain.
  const key = `${request.toolchain.identity} ${request.libraryStem}`;
  const message: CompileMessage = { request, folder: process.cwd() };
  const answer = await askWorker({ memoryMb: MEMORY_MB, script: 'compile-worker.cjs', key }, message);
  return answer === undefined || 'error' in answer ? compileGo(request) : (resultOf(answer) as Compiled);
}
