import { Command } from 'commander';

/** `labs init DIR` */
export function initCommand(): Command {
  return new Command('init')
    .description('create a workspace with a stub for every lab')
    .argument('<dir>', 'folder to create; it must be empty or not exist')
    .option('--course <year>', 'year of the labs, such as 2026 (default: 2022)')
    .option('--go', 'write Go instead of TypeScript, in the layout of the course’s handout')
    .action(async (folder: string, { go, course }: { go?: boolean; course?: string }) => {
      const { runInit } = await import('./run-init.ts');
      process.stdout.write(runInit(folder, { isGo: go === true, course }));
    });
}
