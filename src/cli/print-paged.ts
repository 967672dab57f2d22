import { spawnSync } from 'node:child_process';
import { stripVTControlCharacters } from 'node:util';
import { windowColumns } from '../base/window-columns.ts';
import { layOut } from '../base/wrap-text.ts';

/** The exit codes of a shell that cannot start a command. */
const NOT_STARTED: readonly (number | null)[] = [126, 127];

/** Prints a text that has its own last line end. If it is taller than the terminal's window, the user's pager shows it. */
export function printPaged(text: string): void {
  const { stdin, stdout, env } = process;
  const laidOut = layOut(text, windowColumns());
  const isWatched = stdout.isTTY && stdin.isTTY && !env.CI && env.TERM !== 'dumb';
  const isTall = stdout.rows > 0 && laidOut.split('\n').length > stdout.rows;
  if (!(isWatched && isTall && showInPager(laidOut))) stdout.write(laidOut);
}

/** Returns false if there is no pager. */
function showInPager(input: string): boolean {
  const { PAGER, LESS } = process.env;
  if (PAGER?.trim() === '') return false;
  // Ctrl-C belongs to the pager. If we ended first, it would share the terminal with the shell.
  const ignore = (): void => {};
  process.on('SIGINT', ignore);
  const { status, signal } = spawnSync(PAGER ?? 'less', {
    // Another pager may not know colours.
    input: /^(\S*\/)?less(\s|$)/.test(PAGER ?? 'less') ? input : stripVTControlCharacters(input),
    shell: PAGER !== undefined,
    stdio: ['pipe', 'inherit', 'inherit'],
    // These are git's options: show colours, and leave the page on the screen.
    env: { LESSCHARSET: 'utf-8', ...process.env, LESS: LESS === undefined ? 'FRX' : `-R ${LESS}` },
  });
  process.off('SIGINT', ignore);
  return (status ?? signal) !== null && !NOT_STARTED.includes(status);
}
