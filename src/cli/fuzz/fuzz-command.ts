import { Command } from 'commander';
import { noteIdleOptions } from '../options/idle-options.ts';
import { addCodeOptions, idleSuite } from '../options/run-options.ts';
import type { FuzzCommandOptions } from './run-fuzz.ts';

/** `labs fuzz PART…` */
export function fuzzCommand(): Command {
  const command = new Command('fuzz')
    .description('search for new failures with other seeds and schedules')
    .argument('<part...>', 'a part (2B or raft/log), a lab, a test, or `all`')
    .option('--events <n>', 'stop after this many simulated events in total', '5000000')
    .option('--seed <n>', 'seed of the search', '1')
    .option(
      '--strategies, --ways <names>',
      'ways to vary the runs, such as plain, priorities, delays and guided (default: all)',
    )
    .option('-j, --jobs <j>', 'number of tests to run in parallel (default: one per core)')
    .option('--corpus <file>', 'file that stores the failures found, to try them first next time', 'fuzz.jsonl');
  noteIdleOptions(command, idleSuite);
  return addCodeOptions(command).action(async (parts: string[], options: FuzzCommandOptions) => {
    const { runFuzz } = await import('./run-fuzz.ts');
    process.exitCode = await runFuzz(parts, options);
  });
}
