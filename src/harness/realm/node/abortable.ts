export interface AbortOptions {
  signal?: AbortSignal | undefined;
}

export class AbortError extends Error {
  readonly code = 'ABORT_ERR';
  override name = 'AbortError';

  constructor(signal: AbortSignal | undefined) {
    super('The operation was aborted', { cause: signal?.reason });
  }
}

/** A promise that a signal rejects, as in Node. @param begin returns the function that cleans up. */
export function abortable<Value>(
  signal: AbortSignal | undefined,
  begin: (resolve: (value: Value) => void, reject: (error: unknown) => void) => () => void,
): Promise<Value> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) throw new AbortError(signal);
    const ending =
      <Result>(settle: (result: Result) => void) =>
      (result: Result) => {
        cleanUp();
        signal?.removeEventListener('abort', abort);
        settle(result);
      };
    const abort = () => ending(reject)(new AbortError(signal));
    const cleanUp = begin(ending(resolve), ending(reject));
    signal?.addEventListener('abort', abort);
  });
}
