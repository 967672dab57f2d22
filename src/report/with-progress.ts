/** Real time between two lines. Shorter work says nothing. */
const EVERY_MS = 5_000;

/**
 * Passes the items on, and says how far the work on them has come if it takes long. Such work blocks a spinner.
 *
 * @param describe words the progress, given the number of items that are done.
 */
export function* withProgress<Item>(items: Iterable<Item>, describe: (done: number) => string): Generator<Item> {
  let [done, toldAtMs] = [0, performance.now()];
  for (const item of items) {
    if (performance.now() - toldAtMs >= EVERY_MS) {
      console.error(describe(done));
      toldAtMs = performance.now();
    }
    yield item;
    done++;
  }
}
