import chalk from 'chalk';
import type { Suspect } from '../../failures/slice/suspect.ts';
import { hanging } from './format-code.ts';

/** So many lines are quoted with their values, and so many in all, unless somebody asks for more. */
const SHOWN = { withValues: 3, all: 6 };

/** The lines of the student's code that a failure leads to. Their order is a guess, and the heading says so. */
export function formatSuspects(suspects: readonly Suspect[], most: number | undefined): string[] {
  const lines = suspects.slice(0, most ?? SHOWN.all).flatMap(({ file, line, text, note, values }, place) => {
    const quote = hanging('  ', `${file}:${line}: ${text}${note === undefined ? '' : ` → ${note}`}`);
    if (place >= (most ?? SHOWN.withValues)) return [chalk.dim(quote)];
    return [quote, ...(values.length === 0 ? [] : [chalk.cyan(hanging('      ', values.join(', ')))])];
  });
  return lines.length === 0 ? [] : [chalk.bold('The lines behind it, the likeliest first:'), ...lines, ''];
}
