import { Command } from 'commander';
import { SHRINK_LIMITS } from '../../failures/shrink/limits.ts';
import { noteIdleOptions } from '../options/idle-options.ts';
import { addCodeOptions, idleSuite, TOKEN_HELP } from '../options/run-options.ts';
import type { ShrinkCommandOptions } from './run-shrink.ts';

/** `labs shrink TOKEN|FILE` */
export function shrinkCommand(): Command {
  const command = new Command('shrink')
    .description('find a smaller run with the same failure')
    .argument('[token]', TOKEN_HELP)
    .option('--runs <n>', 'maximum number of runs to try', String(SHRINK_LIMITS.maxRuns))
    .option('--events <n>', 'stop after this many simulated events in total', String(SHRINK_LIMITS.maxEvents))
    .option('--output <file>', 'file for the smaller run (default: named after the test and the seed)');
  noteIdleOptions(command, idleSuite);
  return addCodeOptions(command).action(async (token: string | undefined, options: ShrinkCommandOptions) => {
    const { runShrink } = await import('./run-shrink.ts');
    process.exitCode = await runShrink(token, options);
  });
}
