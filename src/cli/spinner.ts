import type { Ora } from 'ora';

/** For each frame, ora measures all the text above the spinner, which may be a whole error. */
const FRAME_MS = 250;

/** The spinner that {@link showBusy} has started. */
let busy: Ora | undefined;
let stopwatch: NodeJS.Timeout | undefined;
let startMs = 0;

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
  return ora({ stream: process.stderr, discardStdin: false, hideCursor: false, interval: FRAME_MS });
}

/** Shows that a command is at work and for how long, below whatever it prints, until it ends or makes a spinner of its own. */
export async function showBusy(text: string): Promise<void> {
  const spinner = (await terminalSpinner())?.start(text);
  if (spinner === undefined) return;
  busy = spinner;
  startMs = performance.now();
  stopwatch = setInterval(() => turnBusy(), 1_000).unref();
}

/** Redraws the spinner of {@link showBusy}. A computation that lets no timer fire has to call this itself. */
export function turnBusy(text?: string): void {
  if (busy === undefined) return;
  busy.text = text ?? busy.text;
  busy.suffixText = `${Math.round((performance.now() - startMs) / 1000)} s`;
  busy.render();
}

export function endBusy(): void {
  clearInterval(stopwatch);
  busy?.stop();
  busy = undefined;
}
