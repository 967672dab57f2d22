import {
  appendFileSync,
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { filesBelow } from '../../base/files-below.ts';
import { makeFolder } from '../../base/make-folder.ts';
import { realPath, shownPath } from '../../base/paths.ts';
import { workflowFor } from './workflow-for.ts';

/** The entries of a repository that has no code yet. */
const OF_NEW_REPOSITORY = /^(\.|(readme|licen[sc]e|copying)\b)|\.md$/i;

/** @throws LabsError unless the folder is new, empty, or a repository without code. */
export function requireRoom(folder: string): void {
  if (!existsSync(folder)) return;
  if (!statSync(folder).isDirectory()) throw inTheWay(`${folder} exists and is not an empty folder`);
  const other = readdirSync(folder).find((name) => !OF_NEW_REPOSITORY.test(name));
  if (other !== undefined) throw inTheWay(`${folder} exists and is not an empty folder: it has ${other}`);
}

/**
 * Copies a finished workspace into its folder. A README there stays, and a `.gitignore` gets our lines.
 *
 * @returns sentences for each of these two files that was there, and for a workflow outside of the folder.
 * @throws LabsError if any other file would be overwritten. Nothing has changed then.
 */
export function placeWorkspace(draft: string, folder: string): string[] {
  makeFolder(folder, 'name another folder');
  const told: string[] = [];
  if (readdirSync(folder).some((name) => /^readme\b/i.test(name))) {
    renameSync(join(draft, 'README.md'), join(draft, 'LABS.md'));
    told.push('Your README is unchanged, and ours is LABS.md.');
  }
  const taken = filesBelow(draft).find((path) => path !== '.gitignore' && existsSync(join(folder, path)));
  if (taken !== undefined) throw inTheWay(`${join(folder, taken)} exists already`);
  if (existsSync(join(draft, '.github'))) told.push(...moveWorkflowToTop(draft, folder));
  const [ours, theirs] = [join(draft, '.gitignore'), join(folder, '.gitignore')];
  if (existsSync(theirs)) {
    appendFileSync(theirs, `\n# labs\n${readFileSync(ours, 'utf8')}`);
    rmSync(ours);
    told.push('Your .gitignore has a few more lines.');
  }
  cpSync(draft, realPath(folder), { recursive: true });
  return told;
}

function moveWorkflowToTop(draft: string, folder: string): string[] {
  const { top, name, check, text } = workflowFor(folder);
  if (top === '') return [];
  const path = join(realPath(folder), name);
  makeFolder(dirname(path), 'the workflow needs this folder');
  if (!existsSync(path)) writeFileSync(path, text, { flag: 'wx' });
  rmSync(join(draft, '.github'), { recursive: true });
  return [
    `The workflow is ${shownPath(path)}, because GitHub looks only at the top of a repository.`,
    `Its status check is called ${check}.`,
  ];
}

function inTheWay(message: string): LabsError {
  return new LabsError('not-empty', message, { hint: 'name a new folder: nothing is ever overwritten' });
}
