/** The exit codes on which scripts and CI rely. `docs/troubleshooting.md` lists them. */
export const EXIT = { passed: 0, failed: 1, usage: 2, harness: 3, inconclusive: 4 } as const;

/** The exit code with which a shell reports a process that SIGINT has ended. */
export const EXIT_INTERRUPTED = 130;

/** The exit code for the statuses of several runs. A fault of the harness counts first, then a failure, then doubt. */
export function exitCodeOf(statuses: Iterable<string>): number {
  const others = new Set(statuses);
  if (others.has('harness-error')) return EXIT.harness;
  others.delete('passed');
  if (others.size === 0) return EXIT.passed;
  others.delete('inconclusive');
  return others.size === 0 ? EXIT.inconclusive : EXIT.failed;
}

/** A place in the user's code that an error is about. */
export interface ErrorPlace {
  /** Absolute path. */
  file: string;
  /** Both count from 1. */
  line: number;
  column: number;
  /** The words of the compiler. The error's message then has a line `FILE:LINE:COLUMN: text`. */
  text?: string | undefined;
}

export interface LabsErrorOptions {
  /** Advice on how to solve the problem. */
  hint?: string | undefined;
  /** Exit code of the program; {@link EXIT.usage} (bad input) by default. */
  exitCode?: number;
  cause?: unknown;
  places?: readonly ErrorPlace[];
}

/**
 * An error in the user's input. The message names the value received and the value expected, and the hint says what to
 * do. `code` is stable, for scripts.
 */
export class LabsError extends Error {
  override name = 'LabsError';
  readonly code: string;
  readonly hint: string | undefined;
  readonly exitCode: number;
  readonly places: readonly ErrorPlace[];

  constructor(code: string, message: string, options: LabsErrorOptions = {}) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.code = code;
    this.hint = options.hint;
    this.exitCode = options.exitCode ?? EXIT.usage;
    this.places = options.places ?? [];
  }
}

/** Tells whether something is a {@link LabsError} with one of these codes. */
export function isLabsError(error: unknown, ...codes: readonly string[]): error is LabsError {
  return error instanceof LabsError && codes.includes(error.code);
}

/** The result of some work, or the user's error with which it has ended. */
export function orError<Result>(work: () => Result): Result | LabsError {
  try {
    return work();
  } catch (error) {
    if (error instanceof LabsError) return error;
    throw error;
  }
}
