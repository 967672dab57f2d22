import { Command, Option } from 'commander';
import { LabsError } from '../../base/errors.ts';
import { writeText } from '../lay-out-console.ts';
import { allIdle, noteIdleOptions } from '../options/idle-options.ts';

interface Options {
  go?: boolean;
  course?: string;
  vscode?: boolean;
  ci?: boolean;
  exampleClass?: boolean;
  exampleLab?: boolean;
  lab?: string[];
  config?: string;
}

const OTHER_KINDS = ['vscode', 'ci', 'exampleClass'];

/** `labs init DIR` */
export function initCommand(): Command {
  const command = new Command('init')
    .description('create a workspace with a stub for every lab')
    .argument('[dir]', 'folder to create; it may also be a repository without code')
    .usage('[options] <dir>')
    .option('--course <year>', 'year of the labs, such as 2026 (default: 2022)')
    .option('--go', 'write Go instead of TypeScript: the course’s handout, or the stubs of --lab')
    .option('--vscode', 'only add settings for VS Code to the folder that already has your code')
    .addOption(
      new Option('--ci', 'only add the workflow for GitHub to the repository that already has your code').conflicts([
        'vscode',
        'exampleClass',
      ]),
    )
    .addOption(
      new Option(
        '--example-class',
        'for staff: create a small handout and three submissions, to try out grading',
      ).conflicts(['course', 'go', 'vscode']),
    )
    .addOption(
      new Option(
        '--example-lab',
        'for staff: create a lab with its tests and solution, to start your own from',
      ).conflicts([...OTHER_KINDS, 'course', 'go', 'lab']),
    )
    .addOption(new Option('--lab <folder...>', 'add a lecturer’s labs, or renew their tests').conflicts(OTHER_KINDS))
    .option('--config <file>', 'with --lab: your config, if it is not the nearest one');
  noteIdleOptions<Options>(command, ({ vscode = false, ci, lab }) => ({
    ...allIdle(['config'], lab === undefined && '--config is only for --lab'),
    ...(ci
      ? { go: '--ci writes the same workflow for every language' }
      : allIdle(
          ['go', 'course'],
          vscode && '--vscode writes only settings; for a workspace, run this command without --vscode',
        )),
  }));
  return command.action(async (folder: string | undefined, options: Options) => {
    if (folder === undefined) {
      throw new LabsError('bad-option', 'labs init needs a folder', {
        hint: 'name a new folder, as in `labs init my-labs`, or this one with `labs init .`',
      });
    }
    writeText(await write(folder, options));
  });
}

/** Returns the text for the user. */
async function write(
  folder: string,
  { go, course, vscode, ci, exampleClass, exampleLab, lab, config }: Options,
): Promise<string> {
  if (ci) return (await import('../../class/workspaces/write-workflow.ts')).writeWorkflow(folder, course);
  if (vscode) return (await import('../../class/workspaces/write-vscode-settings.ts')).writeVscodeSettings(folder);
  if (exampleClass) return (await import('../../class/workspaces/write-examples.ts')).writeExampleClass(folder);
  if (exampleLab) return (await import('../../class/workspaces/write-examples.ts')).writeExampleLab(folder);
  if (lab)
    return (await import('../../class/workspaces/write-lab-workspace.ts')).writeLabWorkspace(folder, lab, {
      configPath: config,
      isGo: go,
      course,
      onTrial: (await import('../screens/grading/grade-progress.ts')).showTrial,
    });
  return (await import('../../class/workspaces/write-workspace.ts')).writeWorkspace(folder, {
    isGo: go === true,
    course,
  });
}
