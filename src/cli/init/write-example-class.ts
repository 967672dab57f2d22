import { cpSync } from 'node:fs';
import { makeEmptyFolder } from '../../base/make-folder.ts';
import { packagePath } from '../../base/package-path.ts';
import { shellWord } from '../../base/shell-word.ts';
import { labsCommand } from '../labs-command.ts';

/** Writes a small course with Go tests of its own, and returns the next steps. @throws LabsError unless the folder is empty. */
export function writeExampleClass(folder: string): string {
  makeEmptyFolder(folder);
  cpSync(packagePath('templates', 'course'), folder, { recursive: true });
  return [
    `Wrote an example to ${folder}: a handout with its own Go tests, a config and three submissions.`,
    '',
    `  cd ${shellWord(folder)}`,
    `  ${labsCommand(folder)} grade submissions`,
    '',
  ].join('\n');
}
