import { existsSync, readdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { shownPath } from '../../base/shown-path.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { fileAt } from '../file-at.ts';
import { chooseProgram } from '../glomers/choose-program.ts';
import { findPrograms } from '../glomers/find-programs.ts';
import { LAB_ENTRIES } from '../lab-entries.ts';
import { mayBeSolution } from './is-stub.ts';

const ELSEWHERE = 'If your code is in another folder, run labs there, or name it with --submission DIR';

const EXTENSIONS = ['.ts', '.mts', '.js', '.mjs'] as const;

/** The possible places of a lab's module, relative to the submission's folder, in the order of the search. */
export function usualPlaces(name: string): string[] {
  return ['', 'src/'].flatMap((inside) =>
    [name, `${name}/index`, `${name}/${name}`].flatMap((stem) =>
      EXTENSIONS.map((extension) => inside + stem + extension),
    ),
  );
}

/**
 * The absolute path of a lab's module in a submission.
 *
 * @param folder the submission's folder.
 * @param configured the file that the config names for the lab, relative to the folder; absent: by convention.
 * @throws LabsError when the folder or the module does not exist.
 */
export function locateEntry(folder: string, entry: LabEntry, configured: string | undefined): string {
  const root = resolve(folder);
  requireFolder(root);
  if (entry.standalone && configured === undefined) return chooseProgram(entry, findPrograms(root), root).file;
  const path =
    configured === undefined ? conventionalModule(root, entry.name, entry.stubs) : fileAt(join(root, configured));
  if (path !== undefined) return path;
  const hasCode = LAB_ENTRIES.some(({ name }) => conventionalModule(root, name) !== undefined);
  const shown = shownPath(root);
  throw new LabsError(
    'no-entry',
    `${shown === '.' ? 'the current folder' : shown} has no module for the lab '${entry.name}'`,
    {
      hint:
        configured === undefined
          ? `expected ${entry.name}.ts (or src/${entry.name}.ts, or ${entry.name}/index.ts) that exports ${entry.exports.join(' and ')}; \`labs init\` writes one${hasCode ? '' : `. ${ELSEWHERE}`}`
          : `grading.config.json names ${configured}, which is not a file`,
    },
  );
}

/** The absolute path of a lab's module at one of the usual places; undefined when there is none. A stub counts only if it is alone. */
export function conventionalModule(folder: string, name: string, stubs?: LabEntry['stubs']): string | undefined {
  let stub: string | undefined;
  for (const place of usualPlaces(name)) {
    const path = fileAt(join(resolve(folder), place));
    if (path !== undefined && mayBeSolution(path, { name, stubs })) return path;
    stub ??= path;
  }
  return stub;
}

function requireFolder(root: string): void {
  if (!existsSync(root)) {
    throw new LabsError('no-submission', `there is no folder ${shownPath(root)}`, {
      hint: 'name the folder with your code: --submission DIR, or "submission" in grading.config.json',
    });
  }
  if (!statSync(root).isDirectory()) {
    throw new LabsError('no-submission', `${shownPath(root)} is a file, not a folder`, {
      hint: 'a submission is a folder with one module per lab',
    });
  }
  if (readdirSync(root).length === 0) {
    throw new LabsError('empty-submission', `${shownPath(root)} is an empty folder`, {
      hint: `\`labs init DIR\` writes a workspace in TypeScript. ${ELSEWHERE}`,
    });
  }
}
