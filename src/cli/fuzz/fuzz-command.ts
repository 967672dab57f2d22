import { Command } from 'commander';
import { noteIdleOptions } from '../idle-options.ts';
import { addCodeOptions, idleSuite } from '../run-tests/test-command.ts';
import type { FuzzCommandOptions } from './run-fuzz.ts';

/** `labs fuzz PART…` */
export function fuzzCommand(): Command {
  const command = new Command('fuzz')
    .description('search for new failures with other seeds and schedules')
    .argument('<part...>', 'parts to search (raft/log, or 3B), labs (raft, or 3), tests, or all')
    .option('--events <n>', 'stop after this many events in total', '5000000')
    .option('--seed <n>', 'seed of the search', '1')
    .option(
      '--strategies, --ways <names>',
      'strategies to alternate: plain, priorities, delays, guided, in Go also holds, goroutines (default: all)',
    )
    .option('--jobs <j>', 'worker processes (default: one per core)')
    .option('--corpus <file>', 'file of known failures, which are replayed first', 'fuzz.jsonl');
  noteIdleOptions(command, idleSuite);
  return addCodeOptions(command).action(async (parts: string[], options: FuzzCommandOptions) => {
    const { runFuzz } = await import('./run-fuzz.ts');
    process.exitCode = await runFuzz(parts, options);
  });
}
