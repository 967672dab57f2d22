/** A wrong use of `labs/scenario`. It says nothing about the solution. */
export class Mistake extends Error {
  override name = 'Mistake';
  readonly hint: string;

  constructor(message: string, hint: string = '') {
    super(message);
    this.hint = hint;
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
