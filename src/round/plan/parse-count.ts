import { LabsError } from '../../base/errors.ts';
import { usualJobs } from '../../runner/execution/usual-jobs.ts';

/** Parses a count. @throws LabsError unless the text is a whole number from `least` to `most`. */
export function parseCount(option: string, text: string, most: number, least = 1): number {
  const count = Number(text);
  if (!/^\d+$/.test(text) || count < least || count > most) {
    const range = most === Number.MAX_SAFE_INTEGER ? `of at least ${least}` : `from ${least} to ${most}`;
    throw new LabsError('bad-option', `${option} expects a whole number ${range}, but got '${text}'`);
  }
  return count;
}

/** The number of worker processes for `--jobs`; by default one per core, if the machine has room for them. */
export function parseJobs(text: string | undefined): number {
  return text === undefined ? usualJobs() : parseCount('--jobs', text, 1_024);
}
