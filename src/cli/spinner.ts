import type { Ora } from 'ora';

/** The spinner that {@link showBusy} has started. */
let busy: Ora | undefined;
let stopwatch: NodeJS.Timeout | undefined;

/**
 * A spinner on standard error, not yet started; undefined when standard error is not a terminal. `ora` is slow to load,
 * so it is loaded only for a terminal.
 */
export async function terminalSpinner(): Promise<Ora | undefined> {
  endBusy();
  // In a window of 0 columns, ora would erase an endless number of lines.
  if (!process.stderr.isTTY || process.stderr.columns === 0) return undefined;
  const { default: ora } = await import('ora');
  // By default ora takes what is typed away, and Ctrl-C with it. To show a hidden cursor again it would catch the
  // signal, which then has to wait until a long computation has ended.
  return ora({ stream: process.stderr, discardStdin: false, hideCursor: false });
}

/** Shows that a command is at work and for how long, below whatever it prints, until it ends or makes a spinner of its own. */
export async function showBusy(text: string): Promise<void> {
  const spinner = (await terminalSpinner())?.start(text);
  if (spinner === undefined) return;
  busy = spinner;
  const startMs = performance.now();
  stopwatch = setInterval(() => {
    spinner.suffixText = `${Math.round((performance.now() - startMs) / 1000)} s`;
  }, 1_000).unref();
}

export function endBusy(): void {
  clearInterval(stopwatch);
  busy?.stop();
  busy = undefined;
}
