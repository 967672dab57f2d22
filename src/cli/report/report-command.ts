import { Command } from 'commander';

/** `labs report RUN` */
export function reportCommand(): Command {
  return new Command('report')
    .description('write a class’s grades as web pages')
    .argument('<run>', 'the folder of a run of `labs grade` or of a term, or a run’s grades.json')
    .option('--out <dir>', 'folder for the pages (default: the folder `report` of the run)')
    .action(async (run: string, options: { out?: string }) => {
      const { runReport } = await import('./run-report.ts');
      process.exitCode = runReport(run, options);
    });
}
