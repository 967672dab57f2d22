import { LabsError } from '../../base/errors.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { LogView } from '../../report/log/log-view.ts';
import type { LogOptions } from './options.ts';

/** @throws LabsError for a filter that cannot match anything. */
export function logViewOf({ server, from, to, fold }: LogOptions): LogView {
  const [fromMs, toMs] = [parseTime('--from', from), parseTime('--to', to)];
  if (fromMs !== undefined && toMs !== undefined && fromMs > toMs)
    throw new LabsError('bad-option', `--from ${from} is later than --to ${to}`, {
      hint: 'give the earlier time to --from; a time without a unit is in milliseconds',
    });
  const servers = server?.split(',').map((word) => word.trim());
  if (servers?.includes(''))
    throw new LabsError('bad-option', `--server '${shownLine(server ?? '')}' has an empty name`, {
      hint: 'expected numbers or names with commas between them, such as 0,2 or coordinator',
    });
  return { servers, fromMs, toMs, folds: fold };
}

export function parseTime(option: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const [, number, unit] = /^(\d+(?:,\d{3})*(?:\.\d+)?) ?(ms|s)?$/.exec(text) ?? [];
  if (number === undefined)
    throw new LabsError('bad-option', `${option} '${shownLine(text)}' is not a time`, {
      hint: 'expected virtual time since the start of the run, such as 1200, 1200ms or 1.2s',
    });
  return Number(`${number.replaceAll(',', '')}e${unit === 's' ? 3 : 0}`);
}
