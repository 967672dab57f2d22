import { placesIn } from '../submission/stack-map.ts';
import { PANIC_TITLE } from '../testkit/lab-test/test-run.ts';
import type { FailureReport, TestReport } from './document.ts';

/**
 * Tells whether the run of a port fails as the handout's test does. The tester's message is free text. So where its run shows
 * nothing more, any failed check of the port counts, but no crash and no deadlock, which that run would have shown.
 */
export function hasSameSymptom(original: FailureReport, { failure, courseFailure }: TestReport): boolean {
  return [failure, courseFailure].some((port) => port && isAlike(original, port));
}

function isAlike(original: FailureReport, port: FailureReport): boolean {
  // Code may build with the course's tester, but not with ours.
  if (original.kind === 'build' || port.kind === 'build') return original.kind === port.kind;
  if (hasOwnStack(original) || hasOwnStack(port)) {
    const [innermost] = linesOf(port);
    return innermost !== undefined && linesOf(original).includes(innermost);
  }
  const { rule, place, breaks, isExamined } = original.rootCause ?? {};
  if (rule !== undefined && rule === port.rootCause?.rule) return true;
  // Without statements, a run may show only a later step of the same mistake. An examined one has its own proof.
  if ((place ?? (isExamined && rule)) !== undefined && port.rootCause?.rule !== undefined) return false;
  const hangs = port.kind === 'liveness' || port.cause === 'repeats';
  if (original.kind === 'liveness') return hangs;
  return breaks === undefined || hangs === (breaks === 'liveness');
}

/** The panic of a server's process reaches the tester as a failed check. */
function hasOwnStack({ kind, cause, stack }: FailureReport): boolean {
  return kind === 'crash' || cause === 'deadlock' || stack.includes(PANIC_TITLE);
}

function linesOf({ stack }: FailureReport): string[] {
  return placesIn(stack.join('\n')).map(({ file, line }) => `${file}:${line}`);
}

/** Tells whether the failure of a port adds something to that of the handout's test. */
export function knowsMore(port: FailureReport, original: FailureReport): boolean {
  const { place, mistake } = original.rootCause ?? {};
  if (original.kind === 'build') return false;
  if (mistake !== undefined) return place === undefined && port.rootCause?.place !== undefined;
  return place === undefined || port.rootCause?.mistake !== undefined;
}
