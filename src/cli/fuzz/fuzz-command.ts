import { Command } from 'commander';
import { addCodeOptions } from '../test/test-command.ts';
import type { FuzzCommandOptions } from './run-fuzz.ts';

/** `labs fuzz PART…` */
export function fuzzCommand(): Command {
  const command = new Command('fuzz')
    .description('search for new failures, with other seeds, faults and orders of messages')
    .argument('<part...>', 'parts to search (raft/log, or 3B), labs (raft, or 3), tests, or all')
    .option('--events <n>', 'most events in all runs together: the search then ends', '5000000')
    .option('--seed <n>', 'seed of the search', '1')
    .option(
      '--strategies, --ways <names>',
      'strategies to take turns: plain, priorities, delays, guided, in Go also holds, goroutines (default: all)',
    )
    .option('--jobs <j>', 'worker processes (default: one per core)')
    .option('--corpus <file>', 'file with the failures that were found; they are repeated first', 'fuzz.jsonl');
  return addCodeOptions(command).action(async (parts: string[], options: FuzzCommandOptions) => {
    const { runFuzz } = await import('./run-fuzz.ts');
    process.exitCode = await runFuzz(parts, options);
  });
}
