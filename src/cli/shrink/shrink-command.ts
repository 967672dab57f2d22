import { Command } from 'commander';
import { SHRINK_LIMITS } from '../../failures/shrink/limits.ts';
import { noteIdleOptions } from '../idle-options.ts';
import { addCodeOptions, idleSuite } from '../run-tests/test-command.ts';
import type { ShrinkCommandOptions } from './run-shrink.ts';

/** `labs shrink TOKEN|FILE` */
export function shrinkCommand(): Command {
  const command = new Command('shrink')
    .description('find a smaller run with the same failure')
    .argument(
      '[token]',
      'number of an error or warning of the last labs test (default: 1), name of a test, replay token, or file from labs shrink',
    )
    .option('--runs <n>', 'maximum number of runs to try', String(SHRINK_LIMITS.maxRuns))
    .option('--events <n>', 'maximum number of events in total', String(SHRINK_LIMITS.maxEvents))
    .option('--output <file>', 'file for the smaller run (default: named after test and seed)');
  noteIdleOptions(command, idleSuite);
  return addCodeOptions(command).action(async (token: string | undefined, options: ShrinkCommandOptions) => {
    const { runShrink } = await import('./run-shrink.ts');
    process.exitCode = await runShrink(token, options);
  });
}
