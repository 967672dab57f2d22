import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import * as z from 'zod';
import { LabsError } from '../../src/base/errors.ts';
import { findSubmission } from '../../src/languages/find-submission.ts';
import { openConfig } from '../../src/round/plan/open-config.ts';
import { testsCalled } from '../../src/runner/config/names.ts';
import { ownFiles } from './own-files.mjs';

/**
 * A solution, or a pair of a solution before and after a fix.
 *
 * @typedef {object} Subject
 * @property {string} name
 * @property {string} folder the solution, or the code before the fix.
 * @property {string | undefined} fixed the code after the fix.
 * @property {string[]} parts the words for `labs test`.
 * @property {string[]} labFiles the student's files of the parts' labs, relative to the folder.
 * @property {string[]} files those of them that may be mutated.
 * @property {boolean} isRaft
 * @property {string} [source] `owner/repository@commit` on GitHub; for a pair, the commit is the fix.
 */

const SETTINGS = 'bench.json';
const Settings = z.strictObject({
  parts: z.array(z.string()).min(1),
  files: z.array(z.string()).min(1).optional(),
  source: z
    .string()
    .regex(/^[\w.-]+\/[\w.-]+@[\da-f]{7,40}$/, 'expected owner/repository@commit')
    .optional(),
});
const HINT = `each solution, or pair of folders 'before' and 'after', needs a ${SETTINGS} such as { "parts": ["3B"] }`;

/**
 * Reads folders that are subjects, or have subjects in them.
 *
 * @param {string[]} folders
 * @returns {Subject[]}
 * @throws LabsError for anything else, before the first run.
 */
export function readSubjects(folders) {
  const subjects = folders.flatMap(subjectFolders).map(readSubject);
  const twice = subjects.find(({ name }, place) => subjects.findIndex((other) => other.name === name) < place);
  if (twice === undefined) return subjects;
  throw new LabsError('bad-subject', `two folders are called '${twice.name}'`, {
    hint: 'results are kept by that name: rename one of them',
  });
}

function subjectFolders(folder) {
  if (!isFolder(folder)) throw new LabsError('bad-subject', `there is no folder '${folder}'`);
  if (existsSync(join(folder, SETTINGS))) return [folder];
  const names = readdirSync(folder).filter((name) => !name.startsWith('.') && isFolder(join(folder, name)));
  if (names.length === 0) throw new LabsError('bad-subject', `'${folder}' has no solutions`, { hint: HINT });
  return names.sort().map((name) => join(folder, name));
}

function readSubject(top) {
  try {
    const { parts, files: chosen, source } = readSettings(join(top, SETTINGS), Settings, HINT);
    const isPair = ['before', 'after'].some((name) => isFolder(join(top, name)));
    const [folder, fixed] = isPair ? [join(top, 'before'), join(top, 'after')] : [top];
    const labs = labsOf(folder, parts);
    if (isPair) labsOf(fixed, parts);
    const own = ownFiles(folder, labs);
    const foreign = chosen?.find((file) => !own.includes(file));
    if (foreign !== undefined) {
      throw new LabsError('bad-subject', `'${foreign}' is none of the lab's files: ${own.join(', ')}`);
    }
    return {
      name: basename(top),
      folder,
      fixed,
      source,
      parts,
      labFiles: own,
      files: chosen ?? own,
      isRaft: labs.includes('raft'),
    };
  } catch (error) {
    if (!(error instanceof LabsError)) throw error;
    throw new LabsError(error.code, `in '${top}': ${error.message}`, { hint: error.hint });
  }
}

/** @param {z.ZodType} schema @throws LabsError with the hint, unless the file has JSON of that schema. */
export function readSettings(path, schema, hint) {
  try {
    return schema.parse(JSON.parse(readFileSync(path, 'utf8')));
  } catch (error) {
    const reason = error instanceof z.ZodError ? z.prettifyError(error) : error.message;
    throw new LabsError('bad-subject', `cannot read ${basename(path)}: ${reason}`, { hint });
  }
}

/** The names of the labs whose code the parts test. */
function labsOf(folder, parts) {
  return [...new Set(testsCalled(workspaceOf(folder).config.course, parts).map(({ entry }) => entry.name))];
}

/** @param {string} folder @returns {import('../../src/round/plan/workspace.ts').Workspace} */
export function workspaceOf(folder) {
  const submission = isFolder(folder) ? findSubmission(folder) : undefined;
  if (submission?.courseId === undefined)
    throw new LabsError('bad-subject', `'${basename(folder)}' is no handout in Go`);
  // The config of the working directory may be of another year, in which the parts' numbers mean other labs.
  const config = openConfig({ cwd: folder, courseOf: () => submission.courseId });
  return { config, submission };
}

function isFolder(path) {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false;
}
