import { type Command, Option } from 'commander';
import { logViewOf } from '../../round/plan/log-view-of.ts';

/** Adds `--verbose`, and the filters, each of which implies it. A wrong filter is refused before anything is built. */
export function addLogOptions(command: Command): Command {
  const filter = (flags: string, description: string) => new Option(flags, description).implies({ verbose: true });
  return command
    .option('-v, --verbose', 'show a log of your prints and the injected faults')
    .addOption(
      filter('--server <list>', 'show only the rows of these servers, such as 0,2').argParser(
        (word: string, before?: string) => (before === undefined ? word : `${before},${word}`),
      ),
    )
    .addOption(filter('--from <time>', 'start the log or list at this virtual time, such as 1200ms or 1.2s'))
    .addOption(filter('--to <time>', 'end the log or list at this virtual time'))
    .addOption(filter('--no-fold', 'show repeated lines one by one instead of counting them'))
    .hook('preAction', () => void logViewOf(command.opts()));
}
