import type { RunFailure } from './test-run.ts';

/** The property of a run in which our Go code has broken. */
export const OUR_CODE_WORKS = 'labs works';

/**
 * The words for such a run. It is `inconclusive`, and no error of the harness: a program can print what looks like our panic, and
 * that must not stop a class's grading.
 */
export function ourPanic(
  panic: string,
): Pick<RunFailure, 'rule' | 'property' | 'statement' | 'message' | 'hint' | 'stack'> {
  return {
    rule: null,
    property: OUR_CODE_WORKS,
    statement: 'the code that labs adds to a program works',
    message: `labs is at fault, not your code: its own Go code ended with ${panic}`,
    hint: 'please report this as a bug in labs, and include the command that replays the run',
    stack: '',
  };
}
