import { Command, Option } from 'commander';
import type { MergeReportsOptions } from './run-merge-reports.ts';

/** `labs merge-reports <run…>` */
export function mergeReportsCommand(): Command {
  return new Command('merge-reports')
    .description('merge the results of shards or of several graders')
    .argument('<run...>', 'folders of the shards or runs')
    .option('--out <folder>', 'folder for the joined results; for an assignment, that of the term', 'labs-grades')
    .option('--config <file>', 'config with the assignments of the term (default: grading.config.json here or above)')
    .option('--allow-missing', 'accept missing shards; their tests are incomplete')
    .addOption(new Option('--reporter <name>', 'output format').choices(['text', 'json']).default('text'))
    .action(async (runs: string[], options: MergeReportsOptions) => {
      const { runMergeReports } = await import('./run-merge-reports.ts');
      process.exitCode = await runMergeReports(runs, options);
    });
}
