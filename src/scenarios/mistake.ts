/** A wrong use of `labs/scenario`. It says nothing about the solution. */
export class Mistake extends Error {
  override name = 'Mistake';
  readonly hint: string;
  /** The path to the wrong value, if that lies in an object: `['nodes', 'server', 'count']`. */
  readonly keys: readonly string[];

  constructor(message: string, hint: string = '', keys: readonly string[] = []) {
    super(message);
    this.hint = hint;
    this.keys = keys;
  }
}

/** Runs the check of a value that lies under some keys, and adds these to its mistake. */
export function under(keys: readonly string[], check: () => void): void {
  try {
    check();
  } catch (error) {
    throw error instanceof Mistake ? new Mistake(error.message, error.hint, [...keys, ...error.keys]) : error;
  }
}

/** The options of `inspect` for a value in a message. */
export const ONE_LINE = { breakLength: Number.POSITIVE_INFINITY, compact: true, maxStringLength: 200 } as const;

/** Makes a function that throws once it has been called too often in one millisecond of virtual time. */
export function loopGuard(limit: number, what: string, nowMs: () => number): () => void {
  let sinceMs = 0;
  let count = 0;
  return () => {
    if (nowMs() >= sinceMs + 1) {
      sinceMs = nowMs();
      count = 0;
    }
    if (++count <= limit) return;
    throw endlessLoop(limit, what);
  };
}

export function endlessLoop(count: number, what: string): Mistake {
  return new Mistake(
    `a loop made ${count.toLocaleString('en')} ${what} without letting time pass`,
    'the servers run only while the test waits: use `await` with until() or sleep()',
  );
}
