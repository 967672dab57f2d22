import { Command, Option } from 'commander';
import { addExecutionOptions, SEARCH_HELP } from '../options/run-options.ts';
import type { CiOptions } from './run-ci.ts';

/** `labs ci [part…]` */
export function ciCommand(): Command {
  const command = new Command('ci')
    .description('test the required parts and write reports, for CI')
    .argument('[part...]', 'parts to run (default: ci.parts from the config, or all parts)')
    .option('--assignment <id>', 'test the parts that the config lists for this assignment')
    .addOption(
      new Option(
        '--base <ref>',
        'also require all that this git commit requires, and say which failures are new',
      ).conflicts('findCode'),
    )
    .option('--reports <dir>', 'folder for junit.xml, summary.md and report.json', 'labs-report')
    .option('--find-code', 'look for the code in subfolders and archives too, as `labs grade` does')
    .addOption(
      new Option(
        '--stop-after <seconds>',
        'keep the report files current, and end after this time with the rest marked as not run',
      ).conflicts('base'),
    )
    // `labs export` passes on what the staff's solution has needed.
    .addOption(new Option('--referee-budget <seconds>').hideHelp())
    .option('--seed <n>', 'seed of the first run')
    .option('--seeds <k>', 'run each test with k different seeds')
    .addOption(new Option('--search', SEARCH_HELP).conflicts('findCode'))
    .option('-j, --jobs <j>', 'number of tests to run in parallel (default: one per core)');
  return addExecutionOptions(command).action(async (parts: string[], options: CiOptions) => {
    const { runCi } = await import('./run-ci.ts');
    process.exitCode = await runCi(parts, options);
  });
}
