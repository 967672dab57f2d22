import type { Diagnostic } from '../../../harness/nodes/diagnostic.ts';
import { OUT_OF_BUFFERS } from '../../../harness/nodes/out-of-buffers.ts';
import { describePanic } from './describe-panic.ts';

export const STACK_OVERFLOW = 'stack overflow: infinite recursion';

/** The reason for the end of a program whose WebAssembly has thrown. */
export function describeTrap(error: unknown): string {
  // V8's own stack is smaller than Go's: endless recursion ends here.
  if (/call stack/.test(String(error))) return STACK_OVERFLOW;
  return error instanceof RangeError && /memory|allocation/i.test(error.message) ? OUT_OF_BUFFERS : String(error);
}

/** A worker may give up, and a coordinator ends when the job is done. Servers never end. */
export function mayExit(program: string, code: number): boolean {
  return program === 'worker' || (program === 'coordinator' && code === 0);
}

/** @param stacks the goroutine that has ended the program, as Go prints it. */
export function describeExit(lastLine: string, stacks: string): Diagnostic {
  const message = lastLine.trim().replace(/^\d{4}\/\d\d\/\d\d [\d:.]+ /, '');
  return { kind: 'exit', message, actual: '', hint: '', stack: describePanic(stacks, '').stack };
}
