import { Command } from 'commander';
import { allIdle, noteIdleOptions } from '../idle-options.ts';

/** `labs init DIR` */
export function initCommand(): Command {
  const command = new Command('init')
    .description('create a workspace with a stub for every lab')
    .argument('<dir>', 'folder to create; it must be empty or not exist')
    .option('--course <year>', 'year of the labs, such as 2026 (default: 2022)')
    .option('--go', 'write Go instead of TypeScript, in the layout of the course’s handout')
    .option('--vscode', 'write only a task for VS Code, into a folder that has your code');
  noteIdleOptions<{ vscode?: boolean }>(command, ({ vscode = false }) =>
    allIdle(['go', 'course'], vscode && '--vscode writes only a task, and no workspace'),
  );
  return command.action(
    async (folder: string, { go, course, vscode }: { go?: boolean; course?: string; vscode?: boolean }) => {
      const text = vscode
        ? (await import('./write-vscode-task.ts')).writeVscodeTask(folder)
        : (await import('./run-init.ts')).runInit(folder, { isGo: go === true, course });
      process.stdout.write(text);
    },
  );
}
