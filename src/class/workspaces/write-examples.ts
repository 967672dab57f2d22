import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import { labsCommand } from '../../base/labs-command.ts';
import { makeEmptyFolder } from '../../base/make-folder.ts';
import { packagePath } from '../../base/package-path.ts';
import { shellWord } from '../../base/shell-word.ts';
import { readLabBugs } from '../../round/selfcheck/read-lab-bugs.ts';
import { writePatched } from '../../runner/submission/source-patch.ts';
import { addGoDeclarations } from './add-go-module.ts';
import { addLabTypes } from './workspace-files.ts';

/** Writes two labs of a lecturer and three submissions, and returns the next steps. @throws LabsError unless the folder is empty. */
export function writeExampleLab(folder: string): string {
  if (!existsSync(packagePath('templates', 'lab', 'pb', 'solution'))) {
    throw new LabsError('bad-option', 'this copy of labs was made for students, and lacks the example lab', {
      hint: 'use an archive from `npm pack`',
    });
  }
  makeEmptyFolder(folder);
  cpSync(packagePath('templates', 'lab'), folder, { recursive: true });
  addLabTypes(folder);
  for (const lab of ['pb', 'gset'])
    for (const module of ['stubs', 'solution']) addGoDeclarations(join(folder, lab, 'go', module));
  const handIn = (student: string, from: string, file = ''): void =>
    cpSync(join(folder, 'pb', from, file), join(folder, 'submissions', student, file), { recursive: true });
  handIn('ann', 'solution');
  handIn('bob', 'solution');
  const bug = readLabBugs(join(folder, 'pb')).find(({ id }) => id === 'local-get');
  writePatched(join(folder, 'submissions', 'bob'), known(bug, 'bug of the example').patches);
  handIn('cleo', 'stubs');
  handIn('cleo', 'solution', 'view-service.ts');
  const labs = labsCommand(folder);
  return `Wrote an example to ${folder}: the lab pb with a config and three submissions, the lab gset with a config of its own, and the types.

  cd ${shellWord(folder)}
  ${labs} selfcheck
  ${labs} help own-lab
`;
}

/** Writes a small course with Go tests of its own, and returns the next steps. @throws LabsError unless the folder is empty. */
export function writeExampleClass(folder: string): string {
  makeEmptyFolder(folder);
  cpSync(packagePath('templates', 'course'), folder, { recursive: true });
  return `Wrote an example to ${folder}: a handout with its own Go tests, a config and three submissions.

  cd ${shellWord(folder)}
  ${labsCommand(folder)} grade submissions
`;
}
