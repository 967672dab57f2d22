import chalk from 'chalk';
import type { Suspect } from '../../failures/slice/suspect.ts';
import { hanging } from './format-code.ts';

/** So many lines are quoted with their values, and so many in all, unless somebody asks for more. */
const SHOWN = { withValues: 3, all: 10 };

/**
 * The lines of the student's code that a failure leads to. Their order is a guess, and the heading says what is not.
 *
 * @param isProved true if the run shows a wrong step, or the failure has a place of its own.
 */
export function formatSuspects(suspects: readonly Suspect[], isProved: boolean, most: number | undefined): string[] {
  const lines = suspects.slice(0, most ?? SHOWN.all).flatMap(({ file, line, text, note, values }, place) => {
    const quote = hanging('  ', `${file}:${line}: ${text}${note === undefined ? '' : ` → ${note}`}`);
    if (place >= (most ?? SHOWN.withValues)) return [chalk.dim(quote)];
    return [quote, ...(values.length === 0 ? [] : [chalk.cyan(hanging('      ', values.join(', ')))])];
  });
  if (lines.length === 0) return ['No line of your code is known to lead to this failure.', ''];
  const heading = isProved ? 'The lines behind it' : 'No step is proved wrong. The lines behind the failure';
  return [chalk.bold(`${heading}, the likeliest first:`), ...lines, ''];
}
