import { Command, Option } from 'commander';
import type { MergeReportsOptions } from './run-merge-reports.ts';

/** `labs merge-reports <run…>` */
export function mergeReportsCommand(): Command {
  return new Command('merge-reports')
    .description('merge the results of shards or of several graders')
    .argument('<run...>', 'run folders to merge')
    .option('--out <folder>', 'folder for the merged results; for an assignment, the term’s folder', 'labs-grades')
    .option('--config <file>', 'config with the assignments of the term (default: grading.config.json here or above)')
    .option('--allow-missing', 'merge even if shards are missing, and mark their tests as incomplete')
    .addOption(new Option('--reporter <name>', 'output format').choices(['text', 'json']).default('text'))
    .action(async (runs: string[], options: MergeReportsOptions) => {
      const { runMergeReports } = await import('./run-merge-reports.ts');
      const { withStaffConfig } = await import('../../class/config/staff-config.ts');
      process.exitCode = await runMergeReports(runs, withStaffConfig(options, runs));
    });
}
