import { Command } from 'commander';

/** `labs report RUN` */
export function reportCommand(): Command {
  return new Command('report')
    .description('write a class’s grades as web pages')
    .argument('<run>', 'a run folder, its grades.json, or a term’s folder')
    .option('--out <dir>', 'folder for the pages (default: `report` in the run folder)')
    .action(async (run: string, options: { out?: string }) => {
      const { runReport } = await import('./run-report.ts');
      process.exitCode = runReport(run, options);
    });
}
