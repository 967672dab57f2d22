import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../../base/temporary-folder.ts';
import { submissionAt } from '../../class/intake/find-submissions.ts';
import { takeFiles } from '../../class/intake/take-files.ts';
import { findIsolation } from '../../execution/isolation.ts';
import { SIGNS } from '../../submission/find-submission.ts';
import type { Workspace } from '../code-options.ts';
import { printNotes } from '../grade/print-notes.ts';

/**
 * A copy of the code that `labs grade` would find in the submission: in a subfolder, in an archive, or in loose Go files.
 * Undefined if the code is in its usual place, or nowhere.
 */
export async function findCode({
  config: { entries, limits },
  submission: { folder },
}: Workspace): Promise<string | undefined> {
  const has = (file: string) => existsSync(join(folder, file));
  const usual = [...SIGNS.map(([file]) => file), ...Object.values(entries)].filter(has);
  // Loose Go files may come with their go.mod.
  if (usual.some((file) => file !== 'go.mod')) return undefined;
  const codeFolder = temporaryFolder('labs-code-');
  const { jail } = findIsolation({ limits, isStrict: false }).isolation;
  const taken = await takeFiles(submissionAt(folder), { entries, codeFolder, jail }, codeFolder);
  if ('digest' in taken) return join(codeFolder, taken.digest);
  printNotes('note', [taken.question]);
  return undefined;
}
