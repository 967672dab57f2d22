import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { labsCommand } from '../../base/labs-command.ts';
import { makeFolder } from '../../base/make-folder.ts';
import { writeOutput } from '../../base/output-file.ts';
import { findSubmission } from '../../languages/find-submission.ts';

/** Matches the heading of a cause, and an error of Go's compiler, which names no severity. */
const HEADING = /^((?:[A-Za-z]:)?[^\s:][^:]*):(\d+):(\d+): (?:(error|warning|note): )?(.*)$/;

/** A file in `.vscode`, with our one entry of its list. */
interface Settings {
  file: string;
  version: string;
  list: string;
  entry: object;
  usage: string;
}

/** A run loads its code late, from a bundle that is no file. With its defaults, the debugger would miss every breakpoint. */
const LAUNCH: Settings = {
  file: 'launch.json',
  version: '0.2.0',
  list: 'configurations',
  entry: {
    name: 'Attach to labs',
    type: 'node',
    request: 'attach',
    address: '127.0.0.1',
    port: 9229,
    pauseForSourceMap: true,
    resolveSourceMapLocations: null,
  },
  usage: 'To stop at breakpoints, run `labs replay --inspect`, and press F5.',
};

/**
 * Writes a task with which VS Code tests after each save, and for TypeScript the settings of its debugger.
 *
 * @returns a text that tells the user the next step.
 * @throws LabsError when the folder is missing or has all these files already, because nothing is ever overwritten.
 */
export function writeVscodeSettings(folder: string): string {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) {
    throw new LabsError('bad-option', `--vscode expects the folder that you open in VS Code, but '${folder}' is none`, {
      hint: 'in that folder, run `labs init . --vscode`',
    });
  }
  const usage = 'In VS Code, run the command "Tasks: Run Test Task".';
  const tasks: Settings = { file: 'tasks.json', version: '2.0.0', list: 'tasks', entry: testTask(folder), usage };
  const wanted = findSubmission(folder).language === 'Go' ? [tasks] : [tasks, LAUNCH];
  const pathOf = ({ file }: Settings) => join(folder, '.vscode', file);
  const advice = (each: Settings) =>
    `add this to the "${each.list}" of ${each.file}:\n${JSON.stringify(each.entry, null, 2)}`;
  if (wanted.every((each) => existsSync(pathOf(each)))) {
    throw new LabsError('bad-option', `${pathOf(tasks)} exists already, and is left as it is`, {
      hint: wanted.map(advice).join('\n'),
    });
  }
  makeFolder(join(folder, '.vscode'), 'name a folder that you can write to');
  const write = (each: Settings) => {
    if (existsSync(pathOf(each))) return `${pathOf(each)} exists already. If needed, ${advice(each)}\n`;
    writeOutput(pathOf(each), `${JSON.stringify({ version: each.version, [each.list]: [each.entry] }, null, 2)}\n`);
    return `Wrote ${pathOf(each)}. ${each.usage}\n`;
  };
  return wanted.map(write).join('');
}

/** @see https://code.visualstudio.com/docs/reference/tasks-appendix */
function testTask(folder: string): object {
  return {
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
}
