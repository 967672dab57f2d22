/** Real time between two lines. Shorter work says nothing. */
const EVERY_MS = 5_000;

/** Makes a function that prints a line about long work, unless the last one is recent. */
export function progressPrinter(): (describe: () => string) => void {
  let toldAtMs = performance.now();
  return (describe) => {
    if (performance.now() - toldAtMs < EVERY_MS) return;
    console.error(describe());
    toldAtMs = performance.now();
  };
}

/**
 * Passes the items on, and says how far the work on them has come if it takes long. Such work blocks a spinner.
 *
 * @param describe words the progress, given the number of items that are done.
 */
export function* withProgress<Item>(items: Iterable<Item>, describe: (done: number) => string): Generator<Item> {
  const print = progressPrinter();
  let done = 0;
  for (const item of items) {
    print(() => describe(done));
    yield item;
    done++;
  }
}
