import { join } from 'node:path';
import { LabsError } from '../base/errors.ts';
import { listNames } from '../base/first-names.ts';
import { shellWord } from '../base/shell-word.ts';
import { shownPath } from '../base/shown-path.ts';
import { handoutsBelow } from '../submission/code-folders.ts';
import type { PlanCommand } from './options.ts';
import { labTreeOf, lacksCode, type Workspace } from './workspace.ts';

const NAMES_MAX = 10;

/**
 * A note on the handouts below a workspace's folder that a command does not test.
 *
 * @throws LabsError if it has no other code to test. `labs ci` writes its reports all the same, and `labs list` needs no code.
 */
export function otherHandoutNotes(command: PlanCommand, workspace: Workspace): string[] {
  const { submission } = workspace;
  const root = labTreeOf(submission)?.root;
  if (command === 'list' || (root === undefined && !lacksCode(workspace))) return [];
  const others = handoutsBelow(submission.folder)
    .filter((folder) => folder !== root && join(folder, 'src') !== root)
    .map((folder) => shownPath(folder));
  if (others[0] === undefined) return [];
  const names = listNames(others, NAMES_MAX);
  const hint = `go to the one that you mean, or name it: --submission ${shellWord(others[0])}`;
  if (root !== undefined || command === 'ci') return [`these handouts are not tested: ${names}; ${hint}`];
  throw new LabsError('several-folders', `there are several handouts below this folder: ${names}`, { hint });
}
