import { existsSync } from 'node:fs';
import { isAbsolute, relative, resolve } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { shownPath } from '../../base/paths.ts';
import { printNotes } from '../../base/print-notes.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { type GradeSpec, handoutIn } from '../record/grade-spec.ts';
import { keepHandout, readHandout, type StaffFiles } from './staff-files.ts';

/**
 * Makes sure that a run has its copy of the staff's files, and returns them; undefined for a run of our own tests.
 *
 * @throws LabsError if they are not those of the spec.
 */
export function takeHandout(spec: GradeSpec, config: LoadedConfig, codeFolder: string): StaffFiles | undefined {
  const kept = handoutIn(spec, (digest) => resolve(codeFolder, digest));
  if (kept === undefined) return undefined;
  const folder = existsSync(kept.folder) ? kept.folder : (config.handout ?? kept).folder;
  const files = readHandout({ ...kept, folder });
  if (files.digest !== spec.handout?.digest) {
    throw new LabsError('bad-handout', `the files in ${shownPath(folder)} have changed since this run began`, {
      hint: 'restore them, or grade everybody with the new tests: labs regrade RUN --handout DIR',
    });
  }
  if (files.leftOut.length > 0)
    printNotes('warning', [`the tests run without these files of the handout: ${files.leftOut.join(', ')}`]);
  keepHandout(files, codeFolder);
  return files;
}

/**
 * @param paths the submissions. Inside the handout, their tests would count as the staff's.
 * @throws LabsError for patterns without a handout, and for submissions or results inside it.
 */
export function checkHandoutOptions(
  paths: readonly string[],
  options: { out: string; studentFiles?: string[] },
  { handout }: LoadedConfig,
): void {
  if (options.studentFiles !== undefined && handout === undefined) {
    throw new LabsError('bad-option', '--student-files needs a handout over which the files are laid', {
      hint: 'add --handout DIR, the folder with your tests',
    });
  }
  if (handout === undefined) return;
  for (const path of [...paths, options.out]) {
    const way = relative(handout.folder, path);
    if (way === '' || way.startsWith('..') || isAbsolute(way)) continue;
    throw new LabsError(
      'bad-handout',
      `${path} lies inside the handout ${shownPath(handout.folder)}, and would become a part of it`,
      {
        hint: 'keep the handout in a folder of its own, beside the submissions and --out',
      },
    );
  }
}
