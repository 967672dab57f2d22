import { Command } from 'commander';
import { addConfigOptions, addHandoutOptions, addSuiteOptions } from '../options/config-options.ts';
import { allIdle, noteIdleOptions } from '../options/idle-options.ts';
import type { ListOptions } from './run-list.ts';

/** `labs list [part]` */
export function listCommand(): Command {
  const command = new Command('list')
    .description('list the tests, their points, and what they check')
    .argument('[part...]', 'parts to list (default: all)')
    .option('--json', 'print JSON');
  noteIdleOptions(command, () =>
    allIdle(['strict', 'race'], 'the tests and their points are the same with and without it'),
  );
  return addSuiteOptions(addHandoutOptions(addConfigOptions(command))).action(
    async (parts: string[], options: ListOptions) => {
      const { runList } = await import('./run-list.ts');
      runList(parts, options);
    },
  );
}
