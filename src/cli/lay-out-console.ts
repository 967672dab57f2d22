import { format } from 'node:util';
import { windowColumns } from '../base/window-columns.ts';
import { layOut } from '../base/wrap-text.ts';

/**
 * Makes everything that `console` prints fit the terminal's window. So text for people goes through `console`, and a
 * format for programs is written to the stream itself.
 */
export function layOutConsole(): void {
  const { log, error } = console;
  console.log = (...values: unknown[]) => log(layOut(format(...values), windowColumns()));
  console.error = (...values: unknown[]) => error(layOut(format(...values), windowColumns(process.stderr)));
}

/** Prints a text for people that has its own last line end. */
export function writeText(text: string, stream: NodeJS.WriteStream = process.stdout): void {
  stream.write(layOut(text, windowColumns(stream)));
}
