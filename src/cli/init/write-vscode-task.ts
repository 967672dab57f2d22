import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { makeFolder } from '../../base/make-folder.ts';
import { labsCommand } from '../labs-command.ts';
import { writeOutput } from '../output-file.ts';

/** Matches the heading of a cause, and an error of Go's compiler, which names no severity. */
const HEADING = /^((?:[A-Za-z]:)?[^\s:][^:]*):(\d+):(\d+): (?:(error|warning|note): )?(.*)$/;

/**
 * Writes a task with which VS Code tests after each save, and shows the causes as problems.
 *
 * @returns a text that tells the user the next step.
 * @throws LabsError when the folder is missing or has tasks already, because nothing is ever overwritten.
 * @see https://code.visualstudio.com/docs/reference/tasks-appendix
 */
export function writeVscodeTask(folder: string): string {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) {
    throw new LabsError('bad-option', `--vscode expects the folder that you open in VS Code, but '${folder}' is none`, {
      hint: 'in that folder, run `labs init . --vscode`',
    });
  }
  const task = {
    label: 'labs test',
    type: 'shell',
    command: `${labsCommand(folder)} test --watch --reporter text`,
    options: { env: { LABS_NO_WRAP: '1' } },
    group: { kind: 'test', isDefault: true },
    isBackground: true,
    problemMatcher: {
      owner: 'labs',
      source: 'labs',
      severity: 'error',
      // biome-ignore lint/suspicious/noTemplateCurlyInString: VS Code fills it in
      fileLocation: ['autoDetect', '${workspaceFolder}'],
      pattern: { regexp: HEADING.source, file: 1, line: 2, column: 3, severity: 4, message: 5 },
      background: { activeOnStart: true, beginsPattern: ' has changed$', endsPattern: '^waiting for a change' },
    },
  };
  const path = join(folder, '.vscode', 'tasks.json');
  if (existsSync(path)) {
    throw new LabsError('bad-option', `${path} exists already, and is left as it is`, {
      hint: `add this to its "tasks":\n${JSON.stringify(task, null, 2)}`,
    });
  }
  makeFolder(join(folder, '.vscode'), 'name a folder that you can write to');
  writeOutput(path, `${JSON.stringify({ version: '2.0.0', tasks: [task] }, null, 2)}\n`);
  return `Wrote ${path}. In VS Code, run the command "Tasks: Run Test Task".\n`;
}
