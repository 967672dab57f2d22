import type { LabsError } from '../base/errors.ts';
import { ERROR_MAX, shownText } from '../base/shown-text.ts';

/** Prints an error and its hint, and returns the exit code. Texts are cleaned, because messages quote submissions. */
export function printError({ message, hint, exitCode }: LabsError): number {
  console.error(`error: ${shownText(message, ERROR_MAX)}`);
  if (hint !== undefined) console.error(`hint:  ${hint}`);
  return exitCode;
}
