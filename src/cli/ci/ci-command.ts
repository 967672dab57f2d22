import { Command } from 'commander';
import { addExecutionOptions } from '../run-tests/test-command.ts';
import type { CiOptions } from './run-ci.ts';

/** `labs ci [part…]` */
export function ciCommand(): Command {
  const command = new Command('ci')
    .description('test the required parts and write reports, for CI')
    .argument('[part...]', 'parts to run (default: ci.parts from the config, or all parts)')
    .option('--assignment <id>', 'run the parts of an assignment of the config')
    .option('--reports <dir>', 'folder for junit.xml, summary.md and report.json', 'labs-report')
    .option('--find-code', 'look for the code in subfolders and archives too, as `labs grade` does')
    .option('--seed <n>', 'seed of the first run')
    .option('--seeds <k>', 'number of different runs of each test')
    .option('--jobs <j>', 'worker processes (default: one per core)');
  return addExecutionOptions(command).action(async (parts: string[], options: CiOptions) => {
    const { runCi } = await import('./run-ci.ts');
    process.exitCode = await runCi(parts, options);
  });
}
