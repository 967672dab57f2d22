import { type Command, Option } from 'commander';
import { LabsError } from '../../base/errors.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { LogView } from '../../report/log/log-view.ts';

export interface LogOptions {
  verbose?: boolean;
  server?: string;
  from?: string;
  to?: string;
  fold?: boolean;
}

/** Adds `--verbose`, and the filters, each of which implies it. A wrong filter is refused before anything is built. */
export function addLogOptions(command: Command): Command {
  const filter = (flags: string, description: string) => new Option(flags, description).implies({ verbose: true });
  return command
    .option('-v, --verbose', 'show a log of your prints and the injected faults')
    .addOption(
      filter('--server <list>', 'show only the prints of these servers, such as 0,2').argParser(
        (word: string, before?: string) => (before === undefined ? word : `${before},${word}`),
      ),
    )
    .addOption(filter('--from <time>', 'start the log at this virtual time, such as 1200ms or 1.2s'))
    .addOption(filter('--to <time>', 'end the log at this virtual time'))
    .addOption(filter('--no-fold', 'show repeated lines one by one instead of counting them'))
    .hook('preAction', () => void logViewOf(command.opts()));
}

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

function parseTime(option: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const [, number, unit] = /^(\d+(?:,\d{3})*(?:\.\d+)?) ?(ms|s)?$/.exec(text) ?? [];
  if (number === undefined)
    throw new LabsError('bad-option', `${option} '${shownLine(text)}' is not a time`, {
      hint: 'expected virtual time since the start of the run, such as 1200, 1200ms or 1.2s',
    });
  return Number(`${number.replaceAll(',', '')}e${unit === 's' ? 3 : 0}`);
}
